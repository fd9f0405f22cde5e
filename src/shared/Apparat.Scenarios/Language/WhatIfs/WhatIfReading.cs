namespace Apparat.Scenarios;

/// <summary>How a what-if was understood.</summary>
/// <param name="Change">The change, as <c>--with</c> takes it; null if the model cannot play it.</param>
/// <param name="Says">How the model plays it, or why it cannot.</param>
/// <param name="Instead">If it cannot: questions that it can play, the nearest first. Empty if none fits.</param>
public sealed record WhatIfReading(string? Change, string Says, ImmutableArray<string> Instead);
