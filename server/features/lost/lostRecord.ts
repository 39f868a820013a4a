/** Takes a device's lost events into one plan's record, inside the caller's transaction (RULES J13). */
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { ERASED_TEXT, type ErasableItem, erasableItems } from '#shared/record/erasable.ts'
import { knownEvents, type PlanEventBody, type StampedPlanEvent } from '#shared/record/events.ts'
import { isTrackingChange, type LostEvent, presenceIn, presentAuthors } from '#shared/record/lost.ts'
import { ErasureBody, type LostSummary } from '#shared/record/lostSummary.ts'
import { needsReason } from '#shared/record/progress/events.ts'
import type { PlanEvent } from '#shared/record/subject.ts'
import { ApiError } from '../../lib/apiError.ts'
import { type JournalRow, planScope } from '../../store/record/journal.ts'
import { bodyAfterErasure } from '../erasure/hooks.ts'
import { appendEvent, type NewEvent } from '../plans/events.ts'
import type { EventContext } from '../plans/hookTypes.ts'
import { findUnerased, type LostEventOffer, speaksFor } from './offers.ts'

type Erasing = Pick<LostSummary, 'id' | 'at' | 'erasure' | 'versions'>

const targetOf = (erasure: ErasureBody | undefined): string | undefined =>
  erasure?.kind === 'erase' ? erasure.event : erasure?.item

/** The threads and remarks that an event belongs to. */
const parentsOf = (body: PlanEventBody): readonly EventId[] =>
  'thread' in body ? [body.thread] : 'threads' in body ? body.threads : 'event' in body ? [body.event] : []

/** What a change to the tracking list sets. Of two changes with the same setting, the later holds. */
const settingOf = (body: PlanEventBody | null): string | undefined =>
  body !== null && isTrackingChange(body.kind) && 'row' in body ? `${body.kind} ${body.row}` : undefined

/** A report whose reason was erased must still have one. */
const withReason = (body: PlanEventBody): PlanEventBody =>
  'content' in body && needsReason(body.content.status) && !body.content.note
    ? { ...body, content: { ...body.content, note: ERASED_TEXT } }
    : body

const withFirstTime = ({ at, body }: LostEvent): PlanEventBody =>
  body.kind === 'progress-reported' || body.kind === 'work-ticked'
    ? { ...body, firstAt: body.firstAt ?? at }
    : body

export class LostRecord {
  private readonly context: EventContext
  /** The time that each first had. */
  private readonly resent = new Map<EventId, number>()
  private readonly offeredErasures: readonly LostEventOffer[]
  /** The ids of lost events under which somebody else has posted since. */
  private readonly taken = new Set<EventId>()
  private recordedErasures: readonly Erasing[] = []
  private rows = new Map<EventId, JournalRow>()
  private authors = new Map<EventId, UserId>()
  private items: ReadonlyMap<string, ErasableItem> = new Map()
  private settings = new Map<string | undefined, StampedPlanEvent[]>()
  private wasPresent = presenceIn([])

  /** `offers` are this plan's, those of the current request included. */
  constructor(context: EventContext, offers: readonly LostEventOffer[]) {
    this.context = context
    this.offeredErasures = offers.filter(({ erasure }) => erasure)
    for (const { id, at, isResent } of offers) if (isResent && !this.resent.has(id)) this.resent.set(id, at)
  }

  async load(): Promise<void> {
    const { store, plan } = this.context
    const journal = await store.journal.outlines(planScope(plan))
    const events = knownEvents(journal)
    const offered = new Set(this.offeredErasures.map(({ id }) => id))
    this.rows = new Map(journal.map((row) => [row.id, row]))
    this.authors = presentAuthors(journal)
    this.items = erasableItems(events)
    this.settings = Map.groupBy(events, ({ body }) => settingOf(body))
    this.wasPresent = presenceIn(journal)
    this.recordedErasures = events.flatMap(({ id, at, body }) =>
      body?.kind === 'content-erased' && !offered.has(id) ? { id, at, erasure: body } : [],
    )
  }

  /** Whether the record has this event, or has erased it. Anybody can post under its id, which proves nothing. */
  has({ id, author, body }: LostEvent): boolean {
    if (this.wasPresent({ id, author, kind: body.kind })) return true
    const stored = this.rows.get(id)?.author
    if (stored !== undefined && stored !== author) this.taken.add(id)
    return this.authors.get(id) === author
  }

  /** The chair repeats another person's erasure under its id. */
  hasErasure({ id, erasure }: Erasing): boolean {
    return targetOf(ErasureBody.safeParse(this.rows.get(id)?.body).data) === targetOf(erasure)
  }

  /** The body after every erasure that counts: the same object if none applies, and null if nothing is left. */
  withoutErased(event: LostEvent): PlanEventBody | null {
    const [item] = erasableItems([event]).values()
    const [version] = item?.versions ?? []
    if (item === undefined || version === undefined) return event.body
    const offered = this.offeredErasures.filter((offer) => speaksFor(offer, event.author))
    const isOthers = (this.rows.get(event.id)?.author ?? event.author) !== event.author
    let { body } = event
    for (const { at, erasure, versions } of [...offered, ...(isOthers ? [] : this.recordedErasures)]) {
      if (erasure?.kind === 'erase' && item.isWhole && erasure.event === item.key) return null
      if (erasure?.kind !== 'content-erased' || item.isWhole || erasure.item !== item.key) continue
      if (versions?.includes(event.id) ?? event.at <= at)
        body = bodyAfterErasure({ ...version, body }, erasure)
    }
    return body
  }

  /** Completes an event of which a recovery found only the stamp. The hash vouches for the body, whoever offers it. */
  async fill({ id, body, salt }: LostEvent): Promise<boolean> {
    const { store, plan } = this.context
    const row = this.rows.get(id)
    // Without its comment, a reply would not be known as internal.
    if (row === undefined || salt === undefined || !parentsOf(body).every((one) => this.authors.has(one)))
      return false
    if (this.authors.has(id) || !(await store.journal.fill(planScope(plan), row, body, salt))) return false
    this.authors.set(id, row.author)
    return true
  }

  /** False if the record refuses it, or has a later version that it would replace. */
  async resend(event: LostEvent): Promise<boolean> {
    const [key = ''] = erasableItems([event]).keys()
    const setting = settingOf(event.body)
    const versions: readonly Pick<PlanEvent, 'id' | 'at'>[] | undefined =
      setting === undefined ? this.items.get(key)?.versions : this.settings.get(setting)
    const isSuperseded = versions?.some(
      ({ id, at }) => id !== key && (this.resent.get(id) ?? at ?? 0) > event.at,
    )
    if (isSuperseded || parentsOf(event.body).some((id) => this.taken.has(id))) return false
    const isAppended = await this.tryAppend({ id: event.id, body: withReason(withFirstTime(event)) })
    if (isAppended) this.resent.set(event.id, event.at)
    return isAppended
  }

  /** Repeats an erasure if the caller may erase its content. In any other case that is left, and the chair decides. */
  async repeatErasure(erasing: Erasing): Promise<'absent' | 'erased' | 'left'> {
    await this.load()
    if (erasing.erasure === undefined || findUnerased(this.items, erasing).holders.length === 0)
      return 'absent'
    const id = this.rows.has(erasing.id) ? {} : { id: erasing.id }
    if (!(await this.tryAppend({ ...id, body: erasing.erasure }))) return 'left'
    await this.load()
    return 'erased'
  }

  private async tryAppend(event: NewEvent): Promise<boolean> {
    const { context } = this
    try {
      const { committee } = context.caller
      const appended = await context.store.transaction(() => appendEvent(context, event), { committee })
      if (appended.created) this.authors.set(appended.event.id, appended.event.author)
      return appended.created
    } catch (error) {
      if (error instanceof ApiError) return false
      throw error
    }
  }
}
