import type { EventId, PlanId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import type { BodyOf, EventKind, PlanState } from '#shared/record/subjects.ts'
import type { ClockWatch } from '../../ops/clockWatch.ts'
import type { Relay } from '../../relay/relay.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { JournalRow } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import type { CheckedFrozenText } from '../adoption/freezeJob.ts'
import type { Services } from '../people/authorize.ts'

/** Who appends to which plan, and when. */
export type EventContext = {
  store: Store
  /** Null on the command line. */
  relay: Pick<Relay, 'broadcastEvent' | 'refresh' | 'diskQuota'> | null
  plugins: readonly EventPlugin[]
  caller: Pick<Session, 'committee' | 'guest' | 'user' | 'role'>
  plan: PlanId
  at: number
  /** Absent on the command line. */
  clock?: ClockWatch | undefined
  /** The text at log position `seq`, shortly before the transaction. Set if the event's hook `freezes`. */
  frozen?: (CheckedFrozenText & { seq: number }) | undefined
}

/** What an operation needs if it appends events. */
export type EventServices = Services & Pick<EventContext, 'relay' | 'plugins' | 'clock'>

export type HookContext = EventContext & {
  id: EventId
  /** Before the event in `prepare`, after it in `effect`. */
  state: PlanState
}

export type EffectContext = HookContext & {
  before: PlanState
  event: JournalRow
  /** Decides and appends a follow-up event, which may be `serverOnly`, to this plan or another of the committee. */
  append: (body: BodyOf<EventKind>, to?: PlanId) => Promise<JournalRow>
}

/** Both hooks run in the transaction, after `decide` has accepted the event. Throwing rolls it back. */
export type EventHook<Kind extends EventKind> = {
  /** Has a worker compute `frozen` before the transaction. */
  freezes?: true
  /** Returns the body to store, with its server-set fields. */
  prepare?: (body: BodyOf<Kind>, context: HookContext) => Promise<BodyOf<Kind>>
  /** Runs after the append. */
  effect?: (body: BodyOf<Kind>, context: EffectContext) => Promise<void>
}

export type EventHooks = { [Kind in EventKind]?: EventHook<Kind> }

/** The part of a plugin that appending an event runs. A program's suggestions (`appendComments`) run none of it. */
export type EventPlugin = {
  /** For each kind of event, these run after the core's hook. */
  eventHooks?: readonly EventHooks[]
  /** Runs after every event, in its transaction. */
  afterEvent?: (body: PlanEventBody, context: EffectContext) => Promise<void>
}
