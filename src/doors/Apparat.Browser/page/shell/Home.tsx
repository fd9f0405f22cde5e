import { useLayoutEffect } from "preact/hooks";
import { DocumentInput, twoSentences } from "../by-laws/DocumentInput";
import { examples } from "../by-laws/sources";
import { prepared } from "../engine/engine";
import { takeFiles } from "../organisation/intake";
import { SaveCopy } from "../organisation/Keeping";
import { ownOrganisations } from "../organisation/organisation";
import { useStore } from "../organisation/store";
import { Tasks } from "../organisation/Tasks";
import { openSketch } from "../sketch/open";
import { linkTo, useAddress } from "./address";
import { Markup } from "./Markup";
import { Footer, type Door } from "./Site";
import { FloatingStatus, useTask } from "./task";

export const home: Door = { id: "home", title: "Who can take control?", Page: Home };

function Home() {
  useStore();
  const task = useTask();
  const [last] = ownOrganisations();
  const { sketch } = useAddress();
  useLayoutEffect(() => {
    if (sketch !== undefined) void task.run("Opening the link", (watch) => openSketch(sketch, watch));
  }, [sketch]);

  return (
    <>
      <main class="home">
        {last && (
          <section class="card last-organisation">
            <h2>{last.title}</h2>
            <SaveCopy id={last.id} />
            <Tasks id={last.id} hasVerdict />
          </section>
        )}
        <h1>
          Choose the people who choose you, <br />
          and you are hard to remove.
        </h1>
        <p class="lead">
          The rules of Stalin’s party allowed such a circle. Your club, charity or co-op may have one too. Apparat reads your rules and
          shows who can take control.
        </p>
        <Doors />
        <DocumentInput
          invitation="Drop your rules here"
          hint="Word, PDF, web page or text. Nothing is uploaded."
          pasting={{ label: "Or paste them. Two sentences are enough.", action: "Look for a circle" }}
          sample={twoSentences}
          hasStarters
          onFiles={(files) => takeFiles(task, files, last?.id)}
        />
        <FloatingStatus task={task} />
      </main>
      <Footer />
    </>
  );
}

const Doors = () => (
  <div class="doors">
    <section class="card">
      <h2>Moscow, the 1920s</h2>
      <Markup html={prepared("home")[0]!} />
      <a class="door" href={linkTo({ page: "hall" })}>
        Is that how Stalin won?
      </a>
      <p class="hint">
        Hold his office for ten minutes. Or <a href={linkTo({ page: "explain" })}>read the answer</a>,{" "}
        <a href={linkTo({ page: "play" })}>play the long game</a> or <a href={linkTo({ page: "explain", part: "lesson" })}>teach it</a>.
      </p>
    </section>
    <section class="card">
      <h2>A club, today</h2>
      <Markup html={prepared("home")[1]!} />
      <a class="door" href={linkTo({ page: "organisation" })}>
        Could it happen to us?
      </a>
      <p class="hint">
        <a href={linkTo({ document: examples[0]!.id })}>See an example</a>,{" "}
        <a href={linkTo({ page: "compare" })}>check a proposed change</a>, <a href={linkTo({ page: "seats" })}>count seats</a> or{" "}
        <a href={linkTo({ page: "meeting" })}>hold a meeting</a>.
      </p>
    </section>
  </div>
);
