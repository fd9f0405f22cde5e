import calls from "../../../../../scenarios/site.json";
import { prepared } from "../engine/engine";

/** The scenario whose explanation the site was built with. */
export const scenario = calls.find(({ call }) => call === "explanation")!.scenario!;

export const explanation = prepared("explanation");
