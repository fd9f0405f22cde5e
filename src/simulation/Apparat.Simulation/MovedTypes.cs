using System.Runtime.CompilerServices;
using Apparat.Simulation.Storage;

// Programs compiled against a released version look for these types in this assembly.
[assembly: TypeForwardedTo(typeof(WholeFile))]
