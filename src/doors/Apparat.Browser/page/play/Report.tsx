import type { GameLink, GameView, LobbyView, NewsItem, RoundView } from "../engine/calls";
import { Markup } from "../shell/Markup";
import { Face } from "./Face";
import { useAnswer, type Origin } from "./origin";
import { Sourced, useHeading } from "./parts";
import { VotePicture, WhyTheyVoted, type Asking } from "./Vote";

interface Props {
  lobby: LobbyView;
  round: RoundView;
  view: GameView;
  shown: number;
  /** The hard words that no earlier round has explained. */
  glossary: string[];
  game: GameLink;
  origin: Origin;
  onSkip(): void;
  onNext(): void;
}

/** The news of a round as it comes in, and then what the decisions came to. */
export function Report({ lobby, round: { really }, view, shown, glossary, game, origin, onSkip, onNext }: Props) {
  const otherwise = useAnswer("", async () => (game.chairs.length === 1 ? origin("otherwise", { game }) : ""));
  const asking = { lobby, game, origin };
  const isDone = shown === view.moments.length - 1;
  const news = view.moments.slice(0, shown + 1).flatMap((moment) => moment.news);
  // Once the results are there, the votes that they tell make room.
  const isHeadline = (item: NewsItem) => item.isMajor && !(isDone && item.isInResults);
  const minor = news.filter((item) => !isHeadline(item));
  return (
    <div class="round-report">
      <h2 {...useHeading()}>In your game</h2>
      <div aria-live="polite">
        {isDone && view.lead?.vote && <VotePicture lobby={lobby} vote={view.lead.vote} />}
        {isDone &&
          view.results.map(({ person, headline, lines, tone }) => (
            <p class={`situation ${tone}`}>
              <Face chairs={lobby.chairs} person={person} />
              <span>
                <strong>{headline}</strong>{" "}
                {lines.map((line) => (
                  <span class="line">{line} </span>
                ))}
                <em>{otherwise.value}</em>
              </span>
            </p>
          ))}

        <News {...asking} items={news.filter(isHeadline)} />
        {isDone && (
          <>
            {view.closed && (
              <>
                <h3>{view.closed.text}</h3>
                <Markup html={view.closed.ring} />
              </>
            )}
            {view.results.length === 0 && !news.some(isHeadline) && <p>Nothing changed at the top.</p>}
            {glossary.length > 0 && <p class="glossary">{glossary.join(" ")}</p>}
            {really && (
              <p class="really">
                <strong>In real history</strong> <Sourced fact={really} />
              </p>
            )}
          </>
        )}
      </div>
      <button class={isDone ? "primary onward" : "onward"} onClick={isDone ? onNext : onSkip}>
        {!isDone ? "Faster" : view.ending ? "Who is left?" : "Go on"}
      </button>
      {isDone && minor.length > 0 && (
        <details>
          <summary>Other news ({minor.length})</summary>
          <News {...asking} items={minor} />
        </details>
      )}
    </div>
  );
}

/** The headlines of the rounds that were skipped. */
export const Meanwhile = ({ view, ...asking }: Asking & { view: GameView }) =>
  view.meanwhile ? (
    <div class="meanwhile">
      <strong>{view.meanwhile}</strong>
      {view.lead?.vote && (
        <>
          <h2>{view.lead.headline}</h2>
          <VotePicture lobby={asking.lobby} vote={view.lead.vote} />
        </>
      )}
      <News {...asking} items={view.moments.flatMap((moment) => moment.news).filter((item) => item.isMajor)} />
    </div>
  ) : null;

function News({ items, ...asking }: Asking & { items: NewsItem[] }) {
  const { chairs } = asking.lobby;
  const side = (label: string, people: number[]) =>
    people.length > 0 && (
      <span role="img" aria-label={`${label}: ${people.map((person) => chairs[person]!.name).join(", ")}`}>
        {people.map((person) => (
          <Face chairs={chairs} person={person} />
        ))}
      </span>
    );
  return (
    <ul class="news">
      {items.map(({ when, text, vote }) => (
        <li>
          <small>{when}</small>
          <div>
            {text}
            {vote && (
              <div class="vote">
                {side("For", vote.for)}
                <small>
                  {vote.result}
                  <span class="share-bar">
                    <i style={{ flexGrow: vote.yes }} />
                    <i style={{ flexGrow: vote.no }} />
                  </span>
                </small>
                {side("Against", vote.against)}
              </div>
            )}
            {vote && <WhyTheyVoted key={vote.number} {...asking} vote={vote} />}
          </div>
        </li>
      ))}
    </ul>
  );
}
