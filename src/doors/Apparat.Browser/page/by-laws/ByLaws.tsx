import { hasByLaws, indexOf } from "../organisation/organisation";
import { Start } from "../organisation/Start";
import { linkTo, useAddress } from "../shell/address";
import { Footer, type Door } from "../shell/Site";
import { FloatingStatus, useTask } from "../shell/task";
import { RefusedChoices } from "./RuleQuestions";
import { useSession } from "./session";
import { Workspace } from "./Workspace";

export const byLaws: Door = { id: "", title: "By-laws", Page: ByLaws };

function ByLaws() {
  const [at, task] = [useAddress(), useTask()];
  const session = useSession(at.document, task);
  const { opened } = session;
  const leave = () => (location.hash = linkTo({ page: "organisation", document: at.document }));

  return (
    <>
      <main>
        {opened ? (
          <Workspace key={opened.id} opened={opened} session={session} at={at} isBusy={!!task.running} />
        ) : hasByLaws(at.document) ? (
          <div class="title-bar">
            <h1>{indexOf(at.document)!.title}</h1>
          </div>
        ) : (
          <Start onFiles={session.take} />
        )}
        <RefusedChoices session={session} />
        <FloatingStatus task={task} onEnd={opened ? undefined : leave} />
      </main>
      <Footer>{opened && <span>{opened.view.version}</span>}</Footer>
    </>
  );
}
