// Written from Apparat.Site by the test PageTypes. To update it, run that test with APPARAT_RECORD=1.

export const mostBytes = 67108864;

export type Call =
  | ({ call: "home" } & HomeCall)
  | ({ call: "chapters" } & ChaptersCall)
  | ({ call: "hall" } & HallCall)
  | ({ call: "shelf" } & ShelfCall)
  | ({ call: "lobby" } & LobbyCall)
  | ({ call: "game" } & GameCall)
  | ({ call: "rehearsal" } & WarmUpRoundCall)
  | ({ call: "replays" } & ReplaysCall)
  | ({ call: "otherwise" } & OtherwiseCall)
  | ({ call: "voters" } & VoteReasonsCall)
  | ({ call: "draft" } & DraftedScenarioCall)
  | ({ call: "read" } & ReadCall)
  | ({ call: "firstClauses" } & FirstClausesCall)
  | ({ call: "check" } & CheckCall)
  | ({ call: "answers" } & EditSavedAnswersCall)
  | ({ call: "ask" } & AskCall)
  | ({ call: "meeting" } & MeetingCall)
  | ({ call: "attendance" } & AttendanceCall)
  | ({ call: "motions" } & RemedyMotionsCall)
  | ({ call: "worksheet" } & WorksheetCall)
  | ({ call: "changes" } & ChangesCall)
  | ({ call: "download" } & DownloadCall)
  | ({ call: "explanation" } & ExplanationCall)
  | ({ call: "pair" } & PairCall)
  | ({ call: "fates" } & FatesCall)
  | ({ call: "askRecord" } & AskRecordCall)
  | ({ call: "essay" } & EssayCall)
  | ({ call: "recount" } & RecountCall)
  | ({ call: "seats" } & SeatsCall)
  | ({ call: "fileKind" } & FileKindCall)
  | ({ call: "seatsWithRules" } & SeatsWithRulesCall);

export interface Reply {
  home?: string[];
  chapters?: ChaptersView;
  hall?: HallScreen;
  shelf?: ShelfItem[];
  lobby?: LobbyView;
  game?: GameView;
  rehearsal?: GameView;
  otherwise?: string;
  voters?: VoterView[];
  replays?: ReplaysView;
  attendance?: AttendanceView;
  explanation?: ExplanationView;
  pair?: RunPair;
  fates?: string;
  askRecord?: RecordAnswer;
  essay?: EssayView;
  recount?: RecountView;
  seats?: SeatsView;
  fileKind?: FileKind;
  firstClauses?: FirstClauses;
  check?: CheckView;
  answers?: SavedAnswersFileView;
  ask?: AskView;
  meeting?: MeetingReply;
  worksheet?: WorksheetView;
  motions?: MotionsView;
  changes?: ComparisonView;
  download?: string;
  problem?: string;
  needsBytes?: boolean;
}

export interface HomeCall {
  rings: HomeRing[];
}

export interface ChaptersCall {
  scenario: string;
}

export interface HallCall {
  scenario: string;
  moves: string[];
}

export interface ShelfCall {
}

export interface LobbyCall {
  scenario: string;
  files?: Record<string, string>;
}

export interface GameCall {
  game: GameLink;
  scenario: string;
  files?: Record<string, string>;
}

export interface WarmUpRoundCall {
  game: GameLink;
  scenario: string;
  files?: Record<string, string>;
}

export interface ReplaysCall {
  game: GameLink;
  count: number;
  scenario: string;
  files?: Record<string, string>;
}

export interface OtherwiseCall {
  game: GameLink;
  scenario: string;
  files?: Record<string, string>;
}

export interface VoteReasonsCall {
  game: GameLink;
  vote: number;
  scenario: string;
  files?: Record<string, string>;
}

export interface DraftedScenarioCall {
  inner: Call;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface ReadCall {
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface FirstClausesCall {
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface CheckCall {
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface EditSavedAnswersCall {
  change: AnswersChange;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface AskCall {
  question?: string;
  form?: AskForm;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface MeetingCall {
  edits: MeetingEdit[];
  file?: string;
  paper?: MeetingPaper;
  others?: string[];
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface AttendanceCall {
  name: string;
  bytes: string;
  answers: TableAnswerView[];
  day?: string;
  meeting?: string;
}

export interface RemedyMotionsCall {
  finding: string;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface WorksheetCall {
  work: CureChoices;
  isFinished: boolean;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface ChangesCall {
  currentChoices: VisitorImportChoices;
  current?: SentDocument;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface DownloadCall {
  kind: DownloadKind;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface ExplanationCall {
  scenario: string;
  files?: Record<string, string>;
}

export interface PairCall {
  run: number;
  hasLeft?: string;
  seed: number;
  choice: ChangeChoice;
  isEarlier: boolean;
  scenario: string;
  files?: Record<string, string>;
}

export interface FatesCall {
  from: number;
  runs: number;
  seed: number;
  choice: ChangeChoice;
  isEarlier: boolean;
  scenario: string;
  files?: Record<string, string>;
}

export interface AskRecordCall {
  line: string;
  scenario: string;
  files?: Record<string, string>;
}

export interface EssayCall {
  scenario: string;
  name: string;
  bytes: string;
  replyText?: string;
}

export interface RecountCall {
  files: Record<string, string>;
  options: RecountOptions;
}

export interface SeatsCall {
  name: string;
  bytes?: string;
  leaders: Record<string, string>;
  form: SeatsForm;
  isForSaving: boolean;
  remedy?: string;
}

export interface FileKindCall {
  name: string;
  bytes: string;
}

export interface SeatsWithRulesCall {
  list: SeatsCall;
  document: SentDocument;
  choices: VisitorImportChoices;
  today: string;
}

export interface ChaptersView {
  scenario: string;
  title: string;
  note?: string;
  invented: string;
  rules: string[];
  chapters: number;
  leaders: string[];
  people: HallPersonView[];
  ourVerdict?: string;
  screens: HallScreen[];
  replies: Record<string, number>;
}

export type HallScreen =
  | ({ stage: "plan" } & PlanScreen)
  | ({ stage: "count" } & CountScreen)
  | ({ stage: "whatIf" } & WhatIfScreen)
  | ({ stage: "doubt" } & DoubtScreen)
  | ({ stage: "verdict" } & VerdictScreen)
  | ({ stage: "last" } & LastScreen);

export interface ShelfItem {
  scenario: string;
  title: string;
}

export interface LobbyView {
  title: string;
  starts: StartingPointView[];
  note: string;
  chairs: PlayableContenderView[];
  bodies: BodyView[];
  rounds: RoundView[];
  forTeachers: string[];
  sources: string[];
  results: number;
  edition?: Edition;
}

export interface GameView {
  moments: BoardView[];
  shown: boolean[];
  glossary: string[];
  results: MoveResult[];
  moves: string[];
  meanwhile?: string;
  closed?: PowerCircleView;
  lead?: RoundHeadlineView;
  unplayed: string[];
  next?: NextRound;
  ending?: EndingView;
}

export interface VoterView {
  name: string;
  isYes: boolean;
  why: string;
}

export interface ReplaysView {
  done: number;
  of: number;
  tallies: ReplayTally[];
  note: string;
}

export interface AttendanceView {
  fields: Record<string, string>;
  differences: ListDifferenceView[];
  question?: TableQuestionView;
}

export interface ExplanationView {
  question: string;
  answer: string;
  watch: SiteWatch;
  cards: MechanismCardView[];
  menu: WhatIfGroup[];
  timeLine: TimeLine;
  plan: string;
  worksheet: string;
  teacherSheet: string;
  terms: SourcedText[];
  aftermath: SourcedText[];
  forTeachers: string[];
}

export interface RunPair {
  change: ShownChange;
  left?: RunRecord;
  right?: RunRecord;
  sameMonths: number;
  people?: string[];
}

export interface RecordAnswer {
  verdict: string;
  says: string;
  pronouns: string[];
  groups: FactGroup[];
}

export interface EssayView {
  nextSteps: string[];
  summary: string;
  paragraphs: EssayParagraph[];
  causes: EssayCauseCoverage[];
  text: string;
  request: string;
  isReadByModel: boolean;
}

export interface RecountView {
  question: string;
  reading: string[];
  sheets: string[];
  headings: string[];
  columns: ColumnRoleView[];
  sides: VoteWordMeaningView[];
  members: MemberAppointerView[];
  groups: string[];
  membersFile: string;
  answer: string;
  page: string;
  picture?: string;
}

export interface SeatsView {
  question?: TableQuestionView;
  count?: SeatCountView;
  table?: ListTableView;
  svg?: string;
  csv?: string;
  page?: string;
  calendar?: string;
}

export type FileKind = "Other" | "Meeting" | "ListOfMembers" | "Attendance";

export interface FirstClauses {
  heading: string;
  clauses: Excerpt[];
}

export interface CheckView {
  title: string;
  alerts: string[];
  rules: RulesView;
  chain: ChainView;
  opening: string;
  noPoint: string;
  seats?: SeatingView;
  isReadByModel: boolean;
  points: ReviewPointView[];
  otherModelPoints: ReviewPointView[];
  rest: string;
  findings: FindingView[];
  questions: QuestionView[];
  commonGaps: string;
  basis: string[];
  notices: string[];
  noLegalAdvice: string;
  version: string;
  clauses: ClauseView[];
  settings: SettingsView;
  control?: ControlView;
  interview: InterviewView;
  sketch?: SketchView;
}

export interface SavedAnswersFileView {
  file: string;
  refused: string[];
  question?: RuleMenu;
}

export interface AskView {
  text: string;
  understood: string;
  arithmetic: string[];
  steps: StepView[];
  choices: RuleChoiceView[];
  deciding: QuotedClause[];
  topics: OpenTopic[];
  furtherTitle: string;
  further: QuotedClause[];
  law: string[];
  caveats: string[];
  form?: MeetingForm;
}

export interface MeetingReply {
  agenda: AgendaView;
  paper?: string;
  otherBodies: string[];
  bodyId?: string;
}

export interface WorksheetView {
  draft: CureDraft;
  sections: SectionName[];
  warning: string;
  howToDecide: string;
  renewed?: CureChoices;
  finished?: FinishedDraft;
}

export interface MotionsView {
  drafted: MotionView[];
  whyNone: string;
  isCured: boolean;
}

export interface ComparisonView {
  html: string;
  page: string;
  isWholeText: boolean;
}

export interface HomeRing {
  names: string[];
  deeds: string[];
  width: number;
}

export interface GameLink {
  luck: number;
  chairs: number[];
  moves: string[][];
  fromRecord: boolean;
  edition?: string;
  isOld?: boolean;
}

export interface SentDocument {
  id: string;
  name: string;
  bytes?: string;
  others?: SentDocument[];
}

export interface VisitorImportChoices {
  readings: Record<string, string[]>;
  sizes: Record<string, number>;
  motions: MotionView[];
  law?: string;
  turnout?: number;
  answers?: string;
}

export interface AnswersChange {
  names?: string[];
  answer?: GivenAnswer;
  verdict?: GivenVerdict;
  rule?: GivenRule;
  rows?: string[];
  forget?: string;
  forComparison?: boolean;
  file?: GivenAnswersFile;
  reply?: string;
}

export interface AskForm {
  kind: InquiryKind;
  forum: Forum;
  numbers: FormNumber[];
  matter?: string;
  occasion?: string;
  sent?: string;
  meeting?: string;
}

export interface MeetingEdit {
  action: MeetingAction;
  item: number;
  fields?: Record<string, string>;
  text?: string;
  vote: number;
}

export type MeetingPaper = "Calendar" | "Notice" | "Sheet" | "Minutes";

export interface TableAnswerView {
  option: string;
  value: string;
  label: string;
}

export interface CureChoices {
  cure: string;
  slots: Record<string, string>;
  strikes: Record<string, boolean>;
  texts: Record<string, string>;
  added: string[];
  rewordings?: Record<string, string>;
  replaces?: string;
  addsTo?: string;
  finished?: FinishedWording;
}

export type DownloadKind = "Report" | "Scenario" | "Sarif" | "Request" | "Motions";

export interface ChangeChoice {
  question?: string;
  cardsOff?: number;
  offer?: string;
  from?: number;
}

export interface RecountOptions {
  columns: Record<string, string>;
  sides: Record<string, string>;
  appointers: Record<string, string>;
  by: string[];
  since: string;
  sheet: string;
  dates: string;
  majority: string;
  castingVote: string;
  holder: string;
  presume: string;
  title?: string;
  source?: string;
}

export interface SeatsForm {
  today: string;
  succeeds: string[];
  reading: TableAnswerView[];
  on?: string;
  by?: string;
  leaves?: string;
  share?: string;
  body?: string;
  seats?: number;
  ageLimit?: number;
  cap?: number;
  longer?: number;
  perYear?: number;
  term?: string;
  title?: string;
  source?: string;
  find?: string;
}

export interface HallPersonView {
  name: string;
  face: string;
  source?: string;
  assumed?: string;
}

export interface PlanScreen {
  chapter: number;
  when: string;
  says: string;
  quarrel?: string;
  news: string[];
  rules: string[];
  goals: string[];
  rivals: string[];
  made: string[];
  movesLeft: number;
  cards: HallCard[];
  hopeless?: string;
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface CountScreen {
  chapter: number;
  when: string;
  isWon: boolean;
  tallies: HallTally[];
  made: string[];
  news: string[];
  circle: string[];
  rule?: string;
  lesson?: string;
  ways?: string;
  cost?: string;
  really?: string;
  invented?: string;
  source?: string;
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface WhatIfScreen {
  says: string;
  choices: HallOption[];
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface DoubtScreen {
  says: string;
  asks: string;
  most: number;
  anyway?: number;
  tally: HallTally;
  lesson?: string;
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface VerdictScreen {
  fates: HallFate[];
  afterwards?: string;
  source?: string;
  question?: string;
  choices: HallOption[];
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface LastScreen {
  summary: HallSummary;
  ourVerdict?: string;
  heading: string;
  moves: string[];
  rooms: HallRoomView[];
  actions: HallOption[];
  notice?: string;
}

export interface StartingPointView {
  when: string;
  lead: string;
  goal: string;
  round: number;
  fromRecord: boolean;
}

export interface PlayableContenderView {
  name: string;
  role: string;
  life: string;
  face: string;
  outlook?: string;
}

export interface BodyView {
  name: string;
  does: string;
}

export interface RoundView {
  when: string;
  year: number;
  title: string;
  text: string;
  really?: StoryFact;
}

export interface Edition {
  name: string;
  says: string;
  title: string;
}

export interface BoardView {
  when: string;
  piles: number[][];
  firm: number[][];
  others: string;
  people: PersonState[];
  news: NewsItem[];
  alliance?: string;
}

export interface MoveResult {
  person: number;
  headline: string;
  lines: string[];
  tone: Tone;
}

export interface PowerCircleView {
  text: string;
  ring: string;
}

export interface RoundHeadlineView {
  headline: string;
  vote?: VoteView;
}

export interface NextRound {
  turns: PlayerTurn[];
  settled?: string;
  election?: string;
  title?: string;
  isBrief: boolean;
}

export interface EndingView {
  headline: string;
  summary: string;
  careers: Career[];
  whys: WhyView[];
  command: string;
}

export interface ReplayTally {
  person: number;
  aim: string;
  text: string;
  runs: boolean[];
  of: number;
  comparison: string;
}

export interface ListDifferenceView {
  key: string;
  listed: string;
  sentence: string;
  isOfNames: boolean;
}

export interface TableQuestionView {
  text: string;
  answers: TableAnswerView[];
}

export interface SiteWatch {
  view: WatchView;
  seed: number;
  offers: DatedOffer[];
  firstFreeMonth: number;
  saved: SavedChange[];
}

export interface MechanismCardView {
  name: string;
  worked: string;
  played: string;
  evidence: SourcedText[];
  counter: SourcedText[];
}

export interface WhatIfGroup {
  heading: string;
  questions: string[];
}

export interface TimeLine {
  title: string;
  months: RecordMonth[];
  startAt: number;
  lanes: SeatLane[];
  entries: RecordEntry[];
  lookUps: string[];
}

export interface SourcedText {
  lead: string;
  text: string;
  source: string;
}

export interface ShownChange {
  title: string;
  says: string;
  instead: string[];
  words: string;
  before?: string;
  after?: string;
  unchangedTitle: string;
  shortTitle: string;
}

export interface RunRecord {
  version: string;
  run: number;
  months: RunMonth[];
  seats: SeatSpell[];
  assemblies: DelegateAssembly[];
  ending: string;
  fingerprint: string;
  followed?: FollowedVoter;
}

export interface FactGroup {
  heading: string;
  facts: SourcedText[];
}

export interface EssayParagraph {
  sentences: EssaySentence[];
}

export interface EssayCauseCoverage {
  name: string;
  use: string;
  status: string;
  material: SourcedText[];
}

export interface ColumnRoleView {
  role: string;
  heading?: string;
}

export interface VoteWordMeaningView {
  word: string;
  side: string;
}

export interface MemberAppointerView {
  name: string;
  appointedBy: string;
}

export interface SeatCountView {
  on: string;
  opening: string;
  closing: string;
  bodies: BodyRowView[];
  rules: SeatsOverTime[];
  next?: NextAppointerView;
  appointers: string[];
  groups: AppointerGroupView[];
  hasCalendar: boolean;
}

export interface ListTableView {
  columns: ColumnRoleView[];
  rows: ListRowView[];
  found: number;
  hasSections: boolean;
  otherLists: string[];
}

export interface Excerpt {
  id: string;
  citation: string;
  quote: string;
  heading: string;
  place: string;
}

export interface RulesView {
  names: NamesView;
  sections: RulesSheetSectionView[];
  decisions: DecisionCardView[];
  key: string;
  notices: string[];
  change?: DocumentChange;
}

export interface ChainView {
  answer: ChainAnswer;
  ring?: string;
  ringFile?: string;
  sections: Record<string, Excerpt[]>;
  mended?: MendedChain;
  hasWorksheet: boolean;
  canBePlayed: boolean;
}

export interface SeatingView {
  shares: SeatShare[];
  words: string;
  question: string;
  clauses: QuotedClause[];
  certainty: string;
}

export interface ReviewPointView {
  key: string;
  statement: string;
  clauses: QuotedClause[];
  isOpen: boolean;
  fix: string;
  steps: StoryStep[];
}

export interface FindingView {
  key: string;
  severity: Severity;
  level: string;
  title: string;
  steps: StoryStep[];
  clauses: QuotedClause[];
  details: FindingDetailView[];
  canFix: boolean;
}

export interface QuestionView {
  key: string;
  text: string;
}

export interface ClauseView {
  number: string;
  headings: string[];
  sentences: SentenceView[];
}

export interface SettingsView {
  laws: LawView[];
  law: string;
  lawReason: string;
  addedByLaw: QuotedClause[];
  sizes: SizeView[];
  turnout?: number;
}

export interface ControlView {
  answer: ControlAnswer;
  paragraphs: string[];
  steps: string[];
}

export interface InterviewView {
  review: ControlQuestion[];
  control: ControlQuestion[];
}

export interface SketchView {
  example: string;
}

export interface RuleMenu {
  text: string;
  choices: RuleMenuItem[];
}

export interface StepView {
  text: string;
  clauses: QuotedClause[];
  isReading: boolean;
}

export interface RuleChoiceView {
  id: string;
  text: string;
}

export interface QuotedClause {
  id: string;
  citation: string;
  text: string;
  isVerbatim: boolean;
  shown: string;
}

export interface OpenTopic {
  question: string;
  clauses: MarkedClause[];
  told: string;
}

export interface MeetingForm {
  kind: MeetingKind;
  tally: MeetingTally;
  holidays: string[];
  day?: string;
  time?: string;
  place?: string;
  decision?: string;
  motion?: string;
  castingVote?: boolean;
  sent?: string;
  onTheList?: string[];
  exceptions?: ExceptionAnswer[];
}

export interface AgendaView {
  file: string;
  stem: string;
  fields: Record<string, string>;
  meeting: MeetingView;
  passedDeadlines: string[];
  problem?: string;
  items: AgendaItemView[];
  minutes: PaperLine[];
  gaps?: string;
  noticeGaps?: string;
  checked?: string;
  objections: ObjectionView[];
  rules: RuleView[];
  changedRules: string[];
  headcountQuestion?: string;
  forms: RuleForm[];
}

export interface CureDraft {
  against: string;
  offers: CureOffer[];
  cure?: CureOffer;
  question: string;
  instrument: string;
  wording: string;
  slots: CureSlot[];
  replaced?: ListedSentence;
  rivals: ListedSentence[];
  mistakes: string[];
  canBeFinished: boolean;
  finishing?: CureChoices;
  wordingByToday: string;
  addition: string;
  conflicts: ListedSentence[];
  others: ListedSentence[];
  transition: string;
  resolution: string;
  changes: AmendedClause[];
  notes: DraftNote[];
  blanks: string[];
}

export interface SectionName {
  key: string;
  place: string;
}

export interface FinishedDraft {
  motion: MotionView;
  word: string;
}

export interface MotionView {
  wording: string;
  changes: string[];
  needs: string;
  blockers: string;
  text: string;
  clauses?: AmendedClause[];
  preamble?: string;
  alsoRead?: string;
  steps?: string[];
  safeguard?: string;
  routes?: string;
}

export interface GivenAnswer {
  id: string;
  answer: string;
  sentences: string[];
}

export interface GivenVerdict {
  key: string;
  isThere: boolean;
}

export interface GivenRule {
  kind?: MeetingKind;
  id: string;
  words?: string;
  clause?: string;
}

export interface GivenAnswersFile {
  name: string;
  bytes: string;
}

export type InquiryKind = "Other" | "Quorum" | "Vote" | "Signatures" | "Notice" | "Steps";

export type Forum = "Unknown" | "Members" | "Board";

export interface FormNumber {
  what: NumberRole;
  value: number;
}

export type MeetingAction = "Set" | "TakeList" | "Change" | "Add" | "AddAmendment" | "AddBallot" | "ComeAndGo" | "CorrectHeadcount" | "Record" | "RecordAll" | "Recount" | "Restore" | "MoveUp" | "Remove";

export interface FinishedWording {
  parts: string[];
  slots: Record<string, string>;
}

export interface HallCard {
  name: string;
  face?: string;
  says?: string;
  price?: string;
  isDeal: boolean;
  options: HallOption[];
}

export interface HallRoomView {
  kind: HallRoom;
  name: string;
  votes: boolean;
  seats: HallSeatView[];
  ahead?: HallSide;
}

export interface HallOption {
  move: string;
  label: string;
  result?: string;
  isChosen: boolean;
}

export interface HallTally {
  isWon: boolean;
  result: string;
  how?: string;
}

export interface HallFate {
  person: string;
  fate: string;
}

export interface HallSummary {
  title: string;
  you: string;
  chapters: ChapterSummary[];
  question?: string;
  verdict?: string;
}

export interface StoryFact {
  text: string;
  source: string;
}

export interface PersonState {
  status: string;
  isLeft: boolean;
  hasOffice: boolean;
  against?: number;
  offences: number;
  hasSeat: boolean;
}

export interface NewsItem {
  when: string;
  text: string;
  isMajor: boolean;
  vote?: VoteView;
  isInResults: boolean;
}

export type Tone = "Plain" | "Good" | "Bad";

export interface VoteView {
  number: number;
  result: string;
  yes: number;
  no: number;
  for: number[];
  against: number[];
  yesPiles: number[];
  noPiles: number[];
}

export interface PlayerTurn {
  person: number;
  situation: string;
  tone: Tone;
  aims: AimView[];
  dilemma: Prompt;
}

export interface Career {
  played: SeatTimeline;
  recorded?: SeatTimeline;
  fate?: StoryFact;
}

export interface WhyView {
  person: number;
  aims: AimView[];
  question: string;
  reasons: string[];
  stations: PowerCircleStepView[];
  ring: string;
  tip: string;
}

export interface WatchView {
  stage: Stage;
  faces: string[];
  real: RealEvent[];
  opening: string;
  basis: string;
  scope: string;
  picked: string;
  lacks: string;
  corrections: RealEvent[];
  pair: RunPair;
  fates: Record<string, RunTally>;
}

export interface DatedOffer {
  id: string;
  label: string;
}

export interface SavedChange {
  choice: ChangeChoice;
  change: ShownChange;
  finding?: ChangeView;
}

export interface RecordMonth {
  id: string;
  name: string;
  year: number;
  members: string;
}

export interface SeatLane {
  name: string;
  sits: boolean[];
}

export interface RecordEntry {
  month: number;
  fact: SourcedText;
  otherWords: string;
  prominence: Prominence;
}

export interface RunMonth {
  counts: BodyCount[];
  officeHolder: number;
  hasPowers: boolean;
  fallen: number[];
  event?: MonthEvent;
}

export interface SeatSpell {
  body: number;
  seat: number;
  from: number;
  until: number;
  person: number;
  follows: number;
  since: number;
  thanksTo: number;
  byOffice: boolean;
}

export interface DelegateAssembly {
  body: number;
  from: number;
  blocks: DelegateBlock[];
}

export interface FollowedVoter {
  person: number;
  appointed: number;
  voted: number;
  motion: string;
}

export interface EssaySentence {
  number: number;
  text: string;
  mark: string;
  sign: string;
  heading: string;
  notes: string[];
  facts: SourcedText[];
  differences: EssayDifference[];
  pronouns: string[];
}

export interface BodyRowView {
  name: string;
  dots: string;
  text: string;
}

export interface SeatsOverTime {
  rule: string;
  result: string;
  key: string;
  chart: string;
  days: SeatsOnDay[];
  first: number;
}

export interface NextAppointerView {
  by: string;
  succeeds: string[];
  assumption: string;
  remedyHeading: string;
  facts: ForecastFactsView;
}

export interface AppointerGroupView {
  name: string;
  seats: number;
  variants: string[];
}

export interface ListRowView {
  line: number;
  cells: ListCellView[];
}

export interface NamesView {
  text: string;
  certainty: string;
  roles: RoleNameChoicesView[];
}

export interface RulesSheetSectionView {
  title: string;
  facts: RulesSheetLineView[];
}

export interface DecisionCardView {
  title: string;
  lines: CardLineView[];
}

export interface DocumentChange {
  lines: string[];
  notice: string;
}

export interface ChainAnswer {
  ends: ChainEnd;
  headline: string;
  links: ChainLink[];
  likely: ChainEnd;
  sentences: Excerpt[];
  caution: string;
  namesTwoChoosers: boolean;
  toCheck: ControlQuestion[];
  isWarning: boolean;
  notes: string[];
  years?: YearCount;
  opensWithYears: boolean;
  fix: string;
  basis: string;
  question?: ControlQuestion;
  bodies: string[];
  lacksFirstLink: boolean;
  asked: ControlQuestion[];
  invitation: string;
  text: string;
}

export interface MendedChain {
  change: string;
  headline: string;
  ring?: string;
}

export interface SeatShare {
  filler: string;
  seats: number;
  isInside: boolean;
  dots: string;
}

export interface StoryStep {
  text: string;
  actor?: string;
  target?: string;
  day?: string;
  seats?: SeatCount;
}

export type Severity = "Note" | "Warning" | "Error";

export interface FindingDetailView {
  label: string;
  text: string;
}

export interface SentenceView {
  key: string;
  id: string;
  text: string;
  status: SentenceStatus;
  readings: ReadingView[];
  facts: string[];
  candidates: ReadingView[];
  leftOut: string[];
  problem?: string;
}

export interface LawView {
  id: string;
  name: string;
}

export interface SizeView {
  body: string;
  value: string;
  isMembership: boolean;
}

export interface ControlAnswer {
  headline: string;
  summary: string[];
  chain?: ChainAnswer;
  routes: ControlRoute[];
  noRouteBy: ControlGroup[];
  noRoute: string;
  basis: string;
  notCounted: ControlStep[];
  assumed: string[];
  fixes: ControlFix[];
  questions: ControlQuestion[];
  change?: DocumentChange;
  warning?: ControlRoute;
}

export interface ControlQuestion {
  id: string;
  text: string;
  clauses: Excerpt[];
  choices: ControlChoice[];
  example: string;
  likely: string;
  reading: string;
  isAskedByChain: boolean;
}

export interface RuleMenuItem {
  label: string;
  rule: GivenRule;
}

export interface MarkedClause {
  words: Excerpt;
  parts: string[];
  sums: MarkedSum[];
}

export type MeetingKind = "Annual" | "Special" | "Regular" | "Board" | "Adjourned";

export interface MeetingTally {
  members?: number;
  delegates?: number;
  vacancies: number;
  present?: number;
  guests: number;
  proxies: number;
  weights?: VoteWeights;
  yes?: number;
  no?: number;
  abstain?: number;
  cast?: number;
  candidates: CandidateVotes[];
  places: number;
  signed?: number;
  meetingsPassed?: number;
}

export interface ExceptionAnswer {
  id: string;
  applies: boolean;
}

export interface MeetingView {
  title: string;
  name: string;
  deadlines: DeadlineView[];
  onDays: string[];
  quorum: RuleView;
  door?: CountView;
  decisions: DecisionView[];
  count?: CountView;
  onTies: string;
  change?: DocumentChange;
  settings: RuleView[];
  onOtherDays: OpenTopic[];
  request?: RuleView;
  signatures?: CountView;
  chosen?: DecisionView;
}

export interface AgendaItemView {
  heading: string;
  kind: ItemKind;
  votes: ItemVoteView[];
}

export interface PaperLine {
  style: PaperStyle;
  text: string;
}

export interface ObjectionView {
  item: number;
  vote: number;
  text: string;
}

export interface RuleView {
  id: string;
  title: string;
  words: string;
  readings: string[];
  clauses: Excerpt[];
  caution: string;
  isConfirmed: boolean;
  examples: string;
  status: string;
  figures: string[];
  others: Excerpt[];
  wholeClauses: Excerpt[];
  notCounted: Excerpt[];
  mayNeedMore: boolean;
  topic?: OpenTopic;
  isOnlyQuoted: boolean;
}

export interface RuleForm {
  id: string;
  kind: MeetingKind;
  figures: FormFigure[];
  isSimple: boolean;
}

export interface CureOffer {
  id: string;
  title: string;
  when: string;
  fits: boolean;
}

export interface CureSlot {
  name: string;
  label: string;
  value: string;
  isBlank: boolean;
}

export interface ListedSentence {
  id: string;
  place: string;
  label: string;
  text: string;
  leadIn: string;
  hint: string;
  newWords?: string;
}

export interface AmendedClause {
  citation: string;
  words: AmendedWords[];
  before: string;
  after: string;
}

export interface DraftNote {
  title: string;
  remarks: string[];
}

export type NumberRole = "Members" | "Eligible" | "Seats" | "Vacant" | "Present" | "Remote" | "Proxies" | "Absent" | "For" | "Against" | "Abstaining" | "Cast" | "Signed" | "Guests" | "ProxiesFor" | "ProxiesAgainst";

export type HallRoom = "Congress" | "Committee" | "TopTable";

export interface HallSeatView {
  post?: string;
  holder?: string;
  leader?: string;
  side: HallSide;
  dots: number;
  anyway: number;
  isNew: boolean;
  isCrowd: boolean;
  isOutOfReach: boolean;
}

export type HallSide = "For" | "Against" | "Undecided" | "SitsOut";

export interface ChapterSummary {
  when: string;
  moves: string[];
  room: string;
  for: number;
  against: number;
  isCopied: boolean;
}

export interface AimView {
  text: string;
  isMet?: boolean;
}

export interface Prompt {
  text: string;
  question: string;
  options: PromptOption[];
}

export interface SeatTimeline {
  stretches: TimelineSegment[];
  text: string;
}

export interface PowerCircleStepView {
  body: string;
  does: string;
  piles: number[];
  text: string;
}

export interface Stage {
  holder: number;
  office: string;
  officeChosenBy?: number;
  months: StageMonth[];
  bodies: StageBody[];
  regions: StageRegion[];
  leaders: StageLeader[];
  people: string[];
}

export interface RealEvent {
  month: number;
  text: string;
  tally?: string;
  body?: number;
}

export interface RunTally {
  runs: number;
  wins: number;
  losses: number;
  won: string;
  seated: string;
  lost: string;
}

export interface ChangeView {
  headline: string;
  story: string[];
  exactly: string;
  runs: number;
  command: string;
  basis: string;
}

export type Prominence = "Landmark" | "Ordinary" | "Doubtful";

export interface BodyCount {
  members: number;
  supporters: number;
  byOffice: number;
}

export interface MonthEvent {
  text: string;
  isTurningPoint: boolean;
  isReal: boolean;
  vote?: ShownVote;
}

export interface DelegateBlock {
  followers: number[];
  boss: number;
  led: number;
}

export interface EssayDifference {
  written: string;
  recorded: string;
  question: string;
}

export interface SeatsOnDay {
  date: string;
  x: number;
  text: string;
  dots: string;
}

export interface ForecastFactsView {
  seats: string;
  appointer: string;
  until: string;
}

export interface ListCellView {
  address: string;
  text: string;
}

export interface RoleNameChoicesView {
  id: string;
  question: string;
  names: string[];
}

export interface RulesSheetLineView {
  id: string;
  question: string;
  text: string;
  citation: string;
  certainty: string;
  isSilent: boolean;
  clauses: QuotedClause[];
  choices: SuggestedAnswerView[];
  form: AnswerForm;
  topic?: OpenTopic;
}

export interface CardLineView {
  text: string;
  citation: string;
}

export type ChainEnd = "Unknown" | "Circle" | "Appointer" | "Members" | "Shared";

export interface ChainLink {
  from: string;
  does: string;
  to: string;
  kind: LinkKind;
  clauses: Excerpt[];
  isOnMainLine: boolean;
  isConfirmed: boolean;
  isAssumed: boolean;
  mark: string;
  seats?: number;
  words: string;
}

export interface YearCount {
  holder?: string;
  needed: number;
  tiers: YearTier[];
  headline: string;
  body: string;
  seats: number;
  own: number[];
  aloneFrom?: number;
  isExample: boolean;
  notes: string[];
  key: string;
  basis: string;
  assumed: string[];
  request: string;
  hasPicture: boolean;
  caution: string;
  figures: YearFigure[];
  text: string;
}

export interface SeatCount {
  body: string;
  held: number;
  of: number;
  vacant: number;
}

export type SentenceStatus = "Aside" | "Read" | "Open";

export interface ReadingView {
  rule: string;
  english: string;
}

export interface ControlRoute {
  by: ControlGroup;
  people?: number;
  days?: number;
  isWarning: boolean;
  text: string;
  steps: ControlStep[];
  isFurther: boolean;
}

export type ControlGroup = "Directors" | "Office" | "Members" | "Newcomers";

export interface ControlStep {
  text: string;
  clauses: Excerpt[];
  conditions: string[];
  needs: string;
  day?: number;
  when: string;
  sentence: string;
}

export interface ControlFix {
  changes: string[];
  before: string;
  after: string;
}

export interface ControlChoice {
  label: string;
  rules: string[];
  isLikely: boolean;
  body: string;
}

export interface MarkedSum {
  text: string;
}

export interface VoteWeights {
  all?: number;
  inPerson?: number;
  byProxy: number;
}

export interface CandidateVotes {
  name: string;
  votes: number;
}

export interface DeadlineView {
  rule: RuleView;
  text: string;
  safeDay?: string;
  lastDay?: string;
  firstDay?: string;
  isNotice: boolean;
}

export interface CountView {
  verdict: CountVerdict;
  text: string;
  sums: string[];
  needed?: number;
  elected: string[];
  doubt?: RuleDoubt;
  exceptions: ExceptionView[];
  notes: string[];
  minutes: string;
  byFigures: CountVerdict;
}

export interface DecisionView {
  rule: RuleView;
  quorum?: RuleView;
  needed: string;
}

export type ItemKind = "Motion" | "Election" | "Report";

export interface ItemVoteView {
  label?: string;
  fields: Record<string, string>;
  result?: string;
  marks: string;
  isOutdated: boolean;
  objection?: string;
  mark?: CheckMark;
  ownRoom?: string;
  decision: string;
  needs: string;
  count?: CountView;
  obstacle?: string;
  canRecord: boolean;
  lacksPlaces: boolean;
  isForOnePlace: boolean;
  level: string[];
  rivals: RuleView[];
  rules: RuleView[];
  unconfirmed: RuleView[];
  exceptions: ExceptionView[];
  ambiguous?: RuleView;
}

export type PaperStyle = "Title" | "Subtitle" | "Heading" | "Text" | "Wording" | "Apart";

export interface FormFigure {
  label: string;
  clause?: string;
  wholes: FormChoice[];
  meetings: FormChoice[];
  needs: FormChoice[];
}

export interface AmendedWords {
  text: string;
  fate: WordChangeKind;
}

export interface PromptOption {
  code: string;
  kind: OptionKind;
  label: string;
  gain: string;
  price: string;
  odds?: Odds;
  invites: OfferToOtherPlayer[];
}

export interface TimelineSegment {
  from: number;
  until: number;
}

export interface StageMonth {
  id: string;
  name: string;
}

export interface StageBody {
  name: string;
  kind: StageBodyKind;
  doesToNext: string;
  officeDoes: string;
}

export interface StageRegion {
  name: string;
  branches: number[];
  isSizeAssumed: boolean;
}

export interface StageLeader {
  person: number;
  isContender: boolean;
}

export interface ShownVote {
  body: number;
  meeting: string;
  motion: string;
  yes: number;
  no: number;
  ballots: Ballots;
  stands: number[];
}

export interface SuggestedAnswerView {
  answer: string;
  text: string;
  sentences: string[];
}

export interface AnswerForm {
  options: OptionView[];
  figure: string;
}

export type LinkKind = "Chooses" | "Nominates" | "Vets" | "Replaces" | "Admits";

export interface YearTier {
  body: string;
  seats: number;
  own: number[];
  isSizeAssumed: boolean;
  seatsPerDot: number;
  dots: number;
  filledDots: number[];
}

export interface YearFigure {
  body: string;
  title: string;
  value: string;
  text: string;
  confirm: string;
  isAssumed: boolean;
  isMissing: boolean;
  isSize: boolean;
  isTerm: boolean;
  chooser?: string;
}

export type CountVerdict = "Open" | "Quorate" | "NoQuorum" | "Carried" | "Lost" | "Tied" | "Elected" | "NobodyElected";

export interface RuleDoubt {
  rule: RuleView;
  sentence: Excerpt;
}

export interface ExceptionView {
  id: string;
  question: string;
  clauses: Excerpt[];
  applies?: boolean;
}

export interface CheckMark {
  kind: MarkKind;
  text: string;
  rule: string;
  reason: string;
}

export interface FormChoice {
  label: string;
  words: string;
}

export type WordChangeKind = "Kept" | "Struck" | "Inserted";

export type OptionKind = "Fight" | "Ally" | "Appoint" | "Follow" | "Wait";

export interface Odds {
  chance: number;
  text: string;
}

export interface OfferToOtherPlayer {
  person: number;
  prompt: Prompt;
}

export type StageBodyKind = "Seated" | "Bosses" | "Counted";

export interface Ballots {
  person: number[];
  follows: number[];
  yes: number[];
  no: number[];
}

export interface OptionView {
  answer: string;
  label: string;
  joins: boolean;
}

export type MarkKind = "Holds" | "Fails" | "NotChecked";
