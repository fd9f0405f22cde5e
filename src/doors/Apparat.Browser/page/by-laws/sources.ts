import { mostBytes, type AnswersChange, type VisitorImportChoices } from "../engine/calls";
import { ask, base64, type Source, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { bytesOf, fingerprint } from "../organisation/content";
import gardenSociety from "../../../../../scenarios/by-laws/garden-society.md";
import coOpAnswers from "../../../../../scenarios/by-laws/housing-co-op.answers.yaml";
import coOp from "../../../../../scenarios/by-laws/housing-co-op.md";
import museumAnswers from "../../../../../scenarios/by-laws/museum.answers.yaml";
import museum from "../../../../../scenarios/by-laws/museum.md";
import rowingClubAnswers from "../../../../../scenarios/by-laws/rowing-club.answers.yaml";
import rowingClub from "../../../../../scenarios/by-laws/rowing-club.md";

export const examples = [
  {
    id: "garden-society",
    text: gardenSociety,
    name: "A garden society",
    about: "The chair appoints the board that elects the chair.",
  },
  {
    id: "rowing-club",
    text: rowingClub,
    answers: rowingClubAnswers,
    name: "A rowing club",
    about: "Anyone may join, and few come to the annual meeting.",
  },
  {
    id: "museum",
    text: museum,
    answers: museumAnswers,
    name: "The friends of a museum",
    about: "The president picks the people who pick the board.",
  },
  {
    id: "housing-co-op",
    text: coOp,
    answers: coOpAnswers,
    name: "A housing co-operative",
    about: "The rules are strict, and hard to change.",
  },
];

type NamedBytes = Pick<Source, "name" | "bytes">;

export function sourceFrom(files: NamedBytes[]): Source {
  const id = fingerprint(files.map(({ name, bytes }) => `${name} ${fingerprint(bytes)}`).join());
  const [first, ...others] = files.map(({ name, bytes }) => ({ id, name, bytes }));
  return { ...first!, others };
}

export const filesIn = (source: Source) => [source, ...(source.others ?? [])];

/** An example, with the answers that are saved beside it. */
export function exampleVersion(id: string): Version | undefined {
  const example = examples.find((e) => e.id === id);
  if (!example) return undefined;
  const source = sourceFrom([{ name: `${id}.md`, bytes: bytesOf(example.text) }]);
  return { source, choices: { ...noChoices, answers: example.answers } };
}

export const isAnswers = (file: File) => /\.ya?ml$/i.test(file.name);

/** A document under some choices. A file of answers that comes with it replaces the answers among them. */
export async function versionOf(files: File[], choices: VisitorImportChoices, watch: Watch): Promise<Version> {
  const [answers, second] = files.filter(isAnswers);
  if (second) throw new Error("Choose only one file of answers.");
  if (answers && files.length === 1) throw new Error(`Choose ${answers.name} together with the document that it answers.`);
  const source = await sourceOf(files.filter((file) => file !== answers));
  if (!answers) return { source, choices };
  const { file } = await ask("answers", { source, choices }, { change: await answersIn(answers) }, watch);
  return { source, choices: { ...choices, answers: file } };
}

export async function answersIn(file: File): Promise<AnswersChange> {
  const { name, bytes } = await sourceOf([file]);
  return { file: { name, bytes: await base64(bytes) } };
}

/** Several files, such as a constitution and its by-laws, are one set of rules. */
async function sourceOf(files: File[]): Promise<Source> {
  if (files.reduce((sum, file) => sum + file.size, 0) > mostBytes)
    throw new Error(`${files.map((file) => file.name).join(" with ")} is too large. Choose up to ${mostBytes >> 20} MB.`);
  if (files.length === 0) throw new Error("Choose a document.");
  if (new Set(files.map((file) => file.name)).size < files.length) throw new Error("Two of these files have the same name. Rename one.");
  return sourceFrom(await Promise.all(files.map(opened)));
}

export const fileNames = (source: Source) =>
  filesIn(source)
    .map((file) => file.name)
    .join(" with ");

async function opened(file: File): Promise<NamedBytes> {
  const bytes = await file.arrayBuffer().catch(() => Promise.reject(new Error(`${file.name} could not be opened as a file.`)));
  // A saved copy has no hidden files.
  return { name: file.name.replace(/^\.+/, ""), bytes };
}

export const noChoices: VisitorImportChoices = { readings: {}, sizes: {}, motions: [] };

/** The name of a file made from a document: "rules.docx" and "-report.html" give "rules-report.html". */
export const nameAfter = (source: Source, ending: string) => `${source.name.replace(/\.[^.]*$/, "")}${ending}`;
