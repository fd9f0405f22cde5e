import { readFileSync } from "node:fs";

const rowingClub = readFileSync(new URL("../../../scenarios/by-laws/rowing-club.md", import.meta.url), "utf8");

// About 9,000 words, or 20 pages: the rowing club with ten more committees and their house rules.
export function twentyPages() {
  const sections = "Racing Safety Finance Junior Social Boathouse Regatta Training Welfare Touring".split(" ").map((name, i) => {
    const body = `${name} Committee`;
    const sentences = [
      `The ${body} consists of five members.`,
      `The members shall elect the ${body}.`,
      `The quorum of the ${body} is three.`,
      `The Chair may fill any vacancy on the ${body}.`,
      `The members may remove a member of the ${body} by a two-thirds vote.`,
      ...Array.from(
        { length: 30 },
        (_, n) =>
          `A member who takes a boat from rack ${i * 30 + n} shall wash it after the outing, and shall report any damage to the Secretary within seven days.`,
      ),
    ];
    return `## ${i + 8}. The ${body}\n\n${sentences.map((s, n) => `${i + 8}.${n + 1} ${s}`).join("\n\n")}`;
  });
  return [rowingClub, ...sections].join("\n\n");
}
