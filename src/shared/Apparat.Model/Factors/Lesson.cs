namespace Apparat.Model;

/// <summary>What a class needs beside the cards. It changes no run.</summary>
public sealed record Lesson
{
    /// <summary>What really happened, for someone who has never heard of it; empty if not given.</summary>
    public string Background { get; init; } = "";

    /// <summary>Names and words that need explaining.</summary>
    public ImmutableArray<(string Term, string Meaning)> Terms { get; init; } = [];

    /// <summary>What-if questions to start from, in ordinary words.</summary>
    public ImmutableArray<string> WhatIfs { get; init; } = [];

    /// <summary>Searches and statements to try on the record.</summary>
    public ImmutableArray<string> LookUps { get; init; } = [];

    /// <summary>What followed, and who suffered from it.</summary>
    public ImmutableArray<CardFact> Aftermath { get; init; } = [];

    /// <summary>Notes for teachers.</summary>
    public ImmutableArray<string> ForTeachers { get; init; } = [];
}
