import { examples } from "../by-laws/sources";
import { linkTo } from "../shell/address";
import { ownOrganisations } from "./organisation";
import { useStore } from "./store";

const when = (time: number) => new Date(time).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });

/** The visitor's organisations and the examples. Without a page, the first open at their overview and the others at their review. */
export function Shelf({ page }: { page?: string }) {
  useStore();
  const own = ownOrganisations().map(({ id, title, documents, changed }) => ({
    id,
    name: title,
    about: [...documents, when(changed)].join(", "),
  }));
  return (
    <>
      {own.length > 0 && <Row title="Carry on where you left off" page={page ?? "organisation"} items={own} />}
      <Row title="Or try an invented example" page={page} items={examples} />
    </>
  );
}

const Row = ({ title, page, items }: { title: string; page?: string; items: { id: string; name: string; about: string }[] }) => (
  <>
    <h2 class="shelf-title">{title}</h2>
    <ul class="shelf">
      {items.map(({ id, name, about }) => (
        <li key={id}>
          <a href={linkTo({ page, document: id })}>
            <strong>{name}</strong> <span class="hint">{about}</span>
          </a>
        </li>
      ))}
    </ul>
  </>
);
