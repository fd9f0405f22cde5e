// The part of the .NET loader that the worker uses, all of it from the dotnet.d.ts that .NET publishes.
// build.mjs points this name at the published dotnet.js.
declare module "dotnet" {
  interface Host {
    withResourceLoader(load: (type: string, name: string) => Promise<Response> | undefined): Host;
    withConfig(config: { resources: { modulesAfterConfigLoaded: { name: string; moduleExports: LibraryInitializer }[] } }): Host;
    withEnvironmentVariables(variables: Record<string, string>): Host;
    create(): Promise<Runtime>;
  }
  export interface LibraryInitializer {
    onRuntimeConfigLoaded(config: { resources: Partial<Record<"assembly" | "coreAssembly", { name: string }[]>> }): void;
  }
  interface Runtime {
    getAssemblyExports(assembly: string): Promise<{ Apparat: { Browser: { Exports: Exports } } }>;
  }
  /** Exports.cs */
  export interface Exports {
    Add(name: string, bytes: Uint8Array): void;
    WatchLibraries(lacks: (name: string) => void): void;
    Answer(request: string, progress: (done: number) => void): string;
  }
  export const dotnet: Host;
}
