/** By its name in the store. The engine has known it by its content on the way in. */
export const isMeeting = (name: string) => /\.meeting\.yaml$/i.test(name);

/** The summary at the top of its file. Until version 0.10 that had no year. */
export function lineOf(text: string) {
  const [line = "A meeting", year] = [/^#: (.*)/, /^day: (\d{4})-/m].map((pattern) => pattern.exec(text)?.[1]);
  return year ? line.replace(/^\d+ [A-Z][a-z]+(?=:)/, `$& ${year}`) : line;
}
