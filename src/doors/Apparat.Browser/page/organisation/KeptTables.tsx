import { useState } from "preact/hooks";
import { amendAddress, linkTo } from "../shell/address";
import { Dialog } from "../shell/Dialog";
import { namesOf, removeTable, tablesOf, type Kind, type Table } from "./tables";

/** In an address, the page that asks for a table although the organisation has some. */
export const newTable = "new";

/** The tables of one kind that an organisation has. */
export function KeptTables({ id = "", kind }: { id?: string; kind: Kind }) {
  const tables = tablesOf(id, kind);
  return tables.length === 0 ? null : (
    <>
      <h2 class="shelf-title">Kept on this computer</h2>
      <ul class="shelf">
        {tables.map((table) => (
          <li key={table.list}>
            <a href={linkTo({ page: kind, ...table })}>{namesOf(table).join(", ")}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

export function ClearTable({ table }: { table: Table }) {
  const [isAsking, setAsking] = useState(false);

  function clear() {
    amendAddress({ list: newTable });
    removeTable(table);
  }

  return (
    <>
      <button onClick={() => setAsking(true)}>Clear this list</button>
      {isAsking && (
        <Dialog title={`Clear ${namesOf(table).join(", ")}?`} onClose={() => setAsking(false)}>
          <p>This removes it from this browser, with your corrections and settings.</p>
          <button class="primary" onClick={clear}>
            Clear it
          </button>
        </Dialog>
      )}
    </>
  );
}
