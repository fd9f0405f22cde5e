import { dotnet, type Exports, type LibraryInitializer } from "dotnet";

// When the interpreter optimises a method, its analysis in SSA form costs a review far more than it saves.
const optimiseLess = { MONO_INTERPRETER_OPTIONS: "-ssa" };

/** Starts .NET from the files of the engine's core. */
export async function start(files: Record<string, Blob>, lacks: (library: string) => void): Promise<Exports> {
  const onlyTheCore: LibraryInitializer = {
    // Where some are compiled ahead, .NET lists every library as "coreAssembly".
    onRuntimeConfigLoaded({ resources }) {
      for (const list of ["assembly", "coreAssembly"] as const) resources[list] = resources[list]?.filter(({ name }) => name in files);
    },
  };
  const runtime = await dotnet
    .withEnvironmentVariables(optimiseLess)
    .withConfig({ resources: { modulesAfterConfigLoaded: [{ name: "only the core", moduleExports: onlyTheCore }] } })
    .withResourceLoader(
      (_, name) => files[name] && Promise.resolve(new Response(files[name], { headers: { "Content-Type": "application/wasm" } })),
    )
    .create();
  const engine = (await runtime.getAssemblyExports("Apparat.Browser")).Apparat.Browser.Exports;
  engine.WatchLibraries(lacks);
  return engine;
}
