/** Whether one name is the other with a slip of one key mended, or with words added or left out. The engine's Nominee has the same rule. */
function mayBeMended(before: string, now: string) {
  let [one, two] = [before.toUpperCase(), now.toUpperCase()];
  const isWithin = (part: string, whole: string) => part.split(" ").every((word) => whole.split(" ").includes(word));
  if (isWithin(one, two) || isWithin(two, one)) return true;
  while (one && one[0] === two[0]) [one, two] = [one.slice(1), two.slice(1)];
  while (one && one.at(-1) === two.at(-1)) [one, two] = [one.slice(0, -1), two.slice(0, -1)];
  return (one.length <= 1 && two.length <= 1) || (one.length === 2 && two === `${one[1]}${one[0]}`);
}

/** What a candidate among some was called in an earlier list; nothing for a new one, or where that is in doubt. */
export function earlierName(name: string, now: string[], before: string[]) {
  if (before.includes(name)) return name;
  const [gone, another] = before.filter((old) => !now.includes(old) && mayBeMended(old, name));
  const heirs = now.filter((one) => gone && !before.includes(one) && mayBeMended(gone, one));
  return another || heirs.length > 1 ? undefined : gone;
}
