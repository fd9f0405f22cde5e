namespace Apparat.Hall;

/// <summary>A difference under which the same moves are played again.</summary>
internal sealed record HallChange
{
    public static readonly HallChange None = new();

    /// <summary>The first chapter in which it holds.</summary>
    public int From { get; init; }

    /// <summary>The player fills no region.</summary>
    public bool WithoutAppointments { get; init; }

    public bool WithoutDeals { get; init; }

    /// <summary>The committee has only its old members.</summary>
    public bool WithoutBossesSeats { get; init; }

    /// <summary>Leaders who oppose the player, and refuse every deal.</summary>
    public ImmutableArray<HallPerson> United { get; init; } = [];

    /// <summary>Dots that back the player under any boss.</summary>
    public int Anyway { get; init; }

    public bool Allows(HallMove move) =>
        move switch
        {
            HallDeal => !WithoutDeals,
            HallAppointment appointment => !(WithoutAppointments && appointment.Post.Room == HallRoom.Congress),
        };
}
