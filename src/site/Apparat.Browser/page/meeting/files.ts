export const isMeeting = (name: string) => /\.meeting\.yaml$/i.test(name);

export const lineOf = (text: string) => /^#: (.*)/.exec(text)?.[1] ?? "A meeting";
