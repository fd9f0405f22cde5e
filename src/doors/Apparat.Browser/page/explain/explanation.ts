import calls from "../../../../../scenarios/site.json";
import type { ExplanationView } from "../engine/calls";
import { load } from "../engine/parts";

/** The scenario whose explanation the site was built with. */
export const scenario = calls.find(({ call }) => call === "explanation")!.scenario!;

/** It is there once `loadExplanation` has ended. A visitor with by-laws never downloads it. */
export let explanation: ExplanationView;

export async function loadExplanation() {
  explanation ??= JSON.parse(await (await load("explanation"))["explanation.json"]!.text()) as ExplanationView;
}
