/** Takes a device's lost events into one plan's record, inside the caller's transaction (RULES J13). */
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { EventId } from '#shared/plan/ids.ts'
import { ERASED_TEXT, type ErasableItem, erasableItems } from '#shared/record/erasable.ts'
import { knownEvents, type PlanEventBody, type StampedPlanEvent } from '#shared/record/events.ts'
import { type LostEvent, presentIds } from '#shared/record/lost.ts'
import type { LostSummary } from '#shared/record/lostSummary.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { needsReason } from '#shared/record/progress/events.ts'
import { ApiError } from '../../lib/apiError.ts'
import { planScope } from '../../store/record/journal.ts'
import { remainderOf } from '../erasure/hooks.ts'
import { appendEvent, type NewEvent } from '../plans/events.ts'
import type { EventContext } from '../plans/hookTypes.ts'
import { findUnerased, type Offer } from './offers.ts'

/** How long after an event was sent again a writer's word is enough to erase it. */
const WITNESS_MS = 30 * DAY_MS

type Erasing = Pick<LostSummary, 'id' | 'at' | 'erasure' | 'versions'>

/** A report whose reason was erased must still have one. */
const withReason = (body: PlanEventBody): PlanEventBody =>
  'content' in body && needsReason(body.content.status) && !body.content.note
    ? { ...body, content: { ...body.content, note: ERASED_TEXT } }
    : body

export class LostRecord {
  private readonly context: EventContext
  /** By id, with the time that each first had. */
  private readonly resent = new Map<EventId, Pick<Offer, 'at' | 'offeredAt'>>()
  private readonly offeredErasures: readonly Erasing[]
  private erasures: readonly Erasing[] = []
  private ids = new Set<EventId>()
  private items: ReadonlyMap<string, ErasableItem> = new Map()

  /** `offers` are this plan's, those of the current request included. */
  constructor(context: EventContext, offers: readonly Offer[]) {
    this.context = context
    this.offeredErasures = offers.filter(({ erasure }) => erasure)
    for (const offer of offers)
      if (offer.isResent && !this.resent.has(offer.id)) this.resent.set(offer.id, offer)
  }

  async load(): Promise<void> {
    const { store, plan } = this.context
    const journal = await store.journal.all(planScope(plan))
    const events = knownEvents(journal)
    const offered = new Set(this.offeredErasures.map(({ id }) => id))
    const isOtherErasure = ({ id, body }: StampedPlanEvent): boolean =>
      body?.kind === 'erase' || !offered.has(id)
    this.ids = presentIds(journal)
    this.items = erasableItems(events)
    this.erasures = [
      ...this.offeredErasures,
      ...events
        .filter(isOtherErasure)
        .flatMap(({ id, at, body }) =>
          body?.kind === 'erase' || body?.kind === 'content-erased' ? { id, at, erasure: body } : [],
        ),
    ]
  }

  has(id: EventId): boolean {
    return this.ids.has(id)
  }

  /** The body after every known erasure: the same object if none applies, and null if nothing is left. */
  withoutErased(event: LostEvent): PlanEventBody | null {
    const [item] = erasableItems([event]).values()
    const [version] = item?.versions ?? []
    if (item === undefined || version === undefined) return event.body
    let { body } = event
    for (const { at, erasure, versions } of this.erasures) {
      if (erasure?.kind === 'erase' && item.isWhole && erasure.event === item.key) return null
      if (erasure?.kind !== 'content-erased' || item.isWhole || erasure.item !== item.key) continue
      if (versions?.includes(event.id) ?? event.at <= at) body = remainderOf({ ...version, body }, erasure)
    }
    return body
  }

  /** False if the record refuses it, or has a later version that it would replace. */
  async resend(event: LostEvent): Promise<boolean> {
    const [key = ''] = erasableItems([event]).keys()
    const isSuperseded = this.items
      .get(key)
      ?.versions.some(({ id, at }) => id !== key && (this.resent.get(id)?.at ?? at ?? 0) > event.at)
    if (isSuperseded) return false
    const isAppended = await this.tryAppend(this.context, { id: event.id, body: withReason(event.body) })
    if (isAppended) this.resent.set(event.id, { at: event.at, offeredAt: this.context.at })
    return isAppended
  }

  /**
   * Repeats an erasure if the caller may erase its content, or is a writer and that content has just come back from a
   * device. A record is not signed, so in any other case the chair decides. Returns whether content is left.
   */
  async repeatErasure(erasing: Erasing): Promise<'absent' | 'erased' | 'left'> {
    const { caller, at } = this.context
    await this.load()
    const { holders } = findUnerased(this.items, erasing)
    if (erasing.erasure === undefined || holders.length === 0) return 'absent'
    const cameBack = holders.some(
      ({ id, author }) =>
        author !== caller.user && at - (this.resent.get(id)?.offeredAt ?? -Infinity) < WITNESS_MS,
    )
    const context =
      cameBack && mayWrite(caller.role, 'draft')
        ? { ...this.context, caller: { ...caller, role: 'chair' as const } }
        : this.context
    const id = this.has(erasing.id) ? {} : { id: erasing.id }
    if (!(await this.tryAppend(context, { ...id, body: erasing.erasure }))) return 'left'
    await this.load()
    return 'erased'
  }

  private async tryAppend(context: EventContext, event: NewEvent): Promise<boolean> {
    try {
      const { committee } = context.caller
      const appended = await context.store.transaction(() => appendEvent(context, event), { committee })
      if (appended.created) this.ids.add(appended.event.id)
      return appended.created
    } catch (error) {
      if (error instanceof ApiError) return false
      throw error
    }
  }
}
