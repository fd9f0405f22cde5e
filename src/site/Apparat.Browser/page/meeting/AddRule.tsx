import { useState } from "preact/hooks";
import type { RuleView } from "../engine/calls";
import { TextField } from "../votes/fields";
import { Correction, type Corrector } from "./Rule";

/** Offers a rule that Apparat did not list. */
export function AddRule({ label, like: { examples, figures }, by }: { label: string; like: RuleView; by: Corrector }) {
  const [name, setName] = useState("");
  const [isOpen, setOpen] = useState(false);
  const key = name
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, "-");
  return (
    <details>
      <summary>{label}</summary>
      <TextField label="What it is for" value={name} onChange={setName} />
      <p>
        <button disabled={!key} onClick={() => setOpen(true)}>
          Give its rule
        </button>
      </p>
      {isOpen && (
        <Correction rule={{ id: `new ${key}`, title: name, readings: [], examples, figures }} by={by} onClose={() => setOpen(false)} />
      )}
    </details>
  );
}
