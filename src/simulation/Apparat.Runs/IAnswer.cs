namespace Apparat.Runs;

/// <summary>What cautions can inspect in any answer. An answer leaves empty what it does not have.</summary>
internal interface IAnswer
{
    /// <summary>What it answers, in a line.</summary>
    string Title { get; }

    /// <summary>The scenario as read.</summary>
    Scenario Scenario { get; }

    /// <summary>Whether the parameters were calibrated on the record before.</summary>
    bool IsCalibrated => Scenario.Sample is not null;

    /// <summary>Whether such a calibration was tried, whatever came of it.</summary>
    bool HasFit => false;

    /// <summary>False for a forecast, which says itself what it is told.</summary>
    bool MeasuresAnEffect => true;

    /// <summary>False if it was cancelled before all its runs were finished.</summary>
    bool IsComplete => true;

    /// <summary>Whether a version in it plays from the first day, not from a recorded later one.</summary>
    bool IsForward => true;

    /// <summary>P(main outcome) in the scenario as it stands, before looking at the record; null if it is no part of the answer.</summary>
    Estimate? PriorPredictive => null;

    /// <summary>The widest half-width asked for; null if none was.</summary>
    double? Precision => null;

    /// <summary>Whether necessity and sufficiency are reported for its comparisons.</summary>
    bool TellsNecessity => true;

    /// <summary>Comparisons with the same random draws.</summary>
    IEnumerable<Difference> Differences => [];

    /// <summary>How often its deeds were carried out.</summary>
    IEnumerable<DeedCount> Deeds => Differences.SelectMany(d => d.Deeds);

    /// <summary>Other numbers, by name.</summary>
    IEnumerable<(string Name, Estimate Value)> Estimates => [];

    /// <summary>The same number under the first and under the second reference, by name.</summary>
    IEnumerable<(string Name, Estimate First, Estimate Second)> UnderBothReferences => [];

    /// <summary>Days from which recorded seats are left and the model runs by itself.</summary>
    IEnumerable<DateOnly> Branches => [];

    /// <summary>The cautions that apply only to its own kind.</summary>
    IEnumerable<Caution> OwnCautions => [];
}
