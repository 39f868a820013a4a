import type { Draft } from 'immer'
import type { z } from 'zod'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode, Rejection } from '#shared/plan/validation/refusals.ts'
import type { Role, Stage } from './roles.ts'

/** Augmented by subjects.ts, so that a subject can use the whole state's type without an import cycle. */
export interface Registry {}
type Subjects = Registry['subjects']

export type PlanState = { readonly [Name in keyof Subjects]: Subjects[Name]['initial'] }
export type SubjectEventBody = z.infer<Subjects[keyof Subjects]['schema']>
export type EventKind = SubjectEventBody['kind']
export type BodyOf<Kind extends EventKind> = SubjectEventBody & { kind: Kind }

/** An event as reducers see it. */
export type PlanEvent = {
  id: EventId
  author: UserId
  /** Server time; null while the event is in the outbox. */
  at: number | null
  /** Null once erased. */
  body: SubjectEventBody | null
}

/** An event that has not been accepted yet. */
export type Proposal<Body = SubjectEventBody> = {
  author: UserId
  role: Role
  guest?: boolean | undefined
  at: number
  body: Body
  /** Set by server code, never from a request. Allows `serverOnly` kinds. */
  byServer?: boolean
}

/** The fields that can be erased while the rest of the event stays. They are named by paths: see fieldPaths.ts. */
export type ErasableFields<Body = SubjectEventBody> = {
  text?: readonly string[]
  /** A list of attachments. */
  files?: string
  /** The key shared by events that replace each other, which are erased together. By default the event's id. */
  versionOf?: (body: Body) => string | undefined
}

type RulesOf = (kind: string) => KindRules | undefined

/** The rules for one kind of event. */
export type KindRules<Body = SubjectEventBody> = {
  /** Returns why the event is refused, or null to accept it. */
  decide: (state: PlanState, event: Proposal<Body>, rulesOf: RulesOf) => Rejection | null
  /** Refused when a client posts it. */
  serverOnly?: true
  /** True: it is erased whole, and the reducer must drop its content. 'by-server': only with its parent. */
  erasable?: true | 'by-server' | ErasableFields<Body>
  /** The outbox holds it until the author's text edits have reached the server. */
  waitsForText?: true
  /** Stays in its author's state after a refusal, because it holds the only copy of their work. */
  keepIfRefused?: true
}

/** One topic of a plan's record: its events, rules and state. See docs/develop/record.md. */
export type Subject<State, Schema extends z.ZodType<{ kind: string }>> = {
  schema: Schema
  initial: State
  kinds: { [Kind in z.infer<Schema>['kind']]: KindRules<z.infer<Schema> & { kind: Kind }> }
  /** Called for every event of every subject. Mutates its own part of the Immer draft, and may set `stage`. */
  reduce: (state: Draft<PlanState>, event: PlanEvent, rulesOf: RulesOf) => void
}

/** Null if allowed now. Otherwise blames the stage if a draft would allow it, else the role. */
export function checkPermission(stage: Stage, allowed: (stage: Stage) => boolean): RefusalCode | null {
  if (allowed(stage)) return null
  return allowed('draft') ? 'plan-frozen' : 'not-allowed'
}
