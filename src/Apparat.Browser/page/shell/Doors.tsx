import { examples } from "../by-laws/sources";
import { prepared } from "../engine/engine";
import { linkTo, type Address } from "./address";
import { Markup } from "./Markup";

const To = ({ name, ...to }: Address & { name: string }) => <a href={linkTo(to)}>{name}</a>;

/** The three things that people come for, each with a result. */
export function Doors({ onCheck }: { onCheck(): void }) {
  const [{ faces, verdict }, { control }] = [prepared("explanation"), prepared("check")];
  const { picture, answer } = control!;
  return (
    <div class="doors">
      <section class="card">
        <h2>How did Stalin win?</h2>
        <Markup html={faces} name="faces" />
        <p>
          Was it his office? <strong>{verdict}</strong>
        </p>
        <div class="actions">
          <To page="explain" name="Read the answer" />
          <To page="play" name="Play" />
          <To page="explain" part="essay" name="Check an essay" />
          <To page="explain" part="lesson" name="Teach" />
        </div>
      </section>
      <SeatsDoor />
      <section class="card">
        <h2>What do your rules allow?</h2>
        <Markup html={picture} name="map" />
        <p>
          In this rowing club: <strong>{answer.headline}</strong>
        </p>
        <div class="actions">
          <button onClick={onCheck}>Check your by-laws</button>
          <To document={examples[0]!.id} name="See an example" />
        </div>
      </section>
    </div>
  );
}

function SeatsDoor() {
  const { rules, next } = prepared("seats").count!;
  const { days, first, result } = rules[0]!;
  return (
    <section class="card">
      <h2>Who fills your board’s seats?</h2>
      <figure class="answer-page appointers">
        {days.slice(0, first + 1).map(({ date, dots }) => (
          <div key={date}>
            <span class="hint">{date}</span>
            <Markup html={dots} />
          </div>
        ))}
      </figure>
      <p>
        In this sailing club:{" "}
        <strong>
          {next!.by} can have {result}.
        </strong>
      </p>
      <div class="actions">
        <To page="seats" name="Count your seats" />
      </div>
    </section>
  );
}
