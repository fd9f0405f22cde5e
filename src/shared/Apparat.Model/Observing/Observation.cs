namespace Apparat.Model;

/// <summary>Summary statistic: one number about a course of events, read by the same code from the record and from a run.</summary>
public abstract record Observation : Word
{
    /// <summary>What kind of number it is.</summary>
    public virtual ObservedAs Kind => ObservedAs.Number;

    /// <summary>The bodies whose seats it reads.</summary>
    public virtual IEnumerable<OrganId> Bodies => [];

    /// <summary>Whether it reads votes. The table of recorded seats then cannot give its value.</summary>
    public virtual bool ReadsVotes => false;

    /// <summary>
    /// The first and the last day it looks at. Null if it tells how the story ends: such a fact is checked but never fitted, because
    /// choosing runs by it would assume the outcome.
    /// </summary>
    public abstract (DateOnly From, DateOnly To)? Period { get; }

    /// <summary>Its value, always a finite number.</summary>
    public abstract double Read(Course course);

    /// <summary>It as a phrase within a sentence: <c>whether Ada sits in the Board on 1 May 2020</c>.</summary>
    public abstract string Say(Scenario scenario);

    /// <summary>A body's name with its article.</summary>
    protected static string The(Scenario scenario, OrganId body) => Organ.WithArticle(scenario.Charter[body].Name);

    /// <summary>A day in words.</summary>
    protected static string InWords(DateOnly day) => DateText.Said(day);
}

/// <summary>The kinds of number that observations give.</summary>
public enum ObservedAs
{
    /// <summary>A count or a length of time, 0 or more.</summary>
    Number,

    /// <summary>A part of a whole, from 0 to 1.</summary>
    Share,

    /// <summary>1 for yes and 0 for no.</summary>
    YesOrNo,
}

/// <summary>The value that an observation really had.</summary>
/// <param name="Observation">What was observed.</param>
/// <param name="Low">The least value that the sources allow.</param>
/// <param name="High">The greatest; the same as the least where they are exact.</param>
/// <param name="Source">Where it comes from; nothing if the recorded seats give it.</param>
public sealed record ObservedFact(Observation Observation, double Low, double High, Citation Source);
