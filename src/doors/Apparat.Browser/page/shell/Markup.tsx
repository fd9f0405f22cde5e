/** Markup that the engine wrote, with every text in it escaped. Saved pages have the same. */
export const Markup = ({ html, name }: { html: string; name?: string }) => <div class={name} dangerouslySetInnerHTML={{ __html: html }} />;
