import type * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { Stage } from '#shared/record/roles.ts'
import { frontOf, headingsOf } from '#shared/text/fromDoc.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { saveKnownPlan } from '../storage/deviceIndex.ts'
import type { Observable } from '../../lib/observable.ts'

/** Debounce for reading the title. */
const QUIET_MS = 2_000

/** Keeps the plan's cached title and stage current. Returns the cleanup function. */
export function trackOpened(
  user: UserId,
  plan: PlanId,
  doc: Y.Doc,
  access: Observable<AccessMessage | null>,
): () => void {
  let timer: ReturnType<typeof setTimeout> | null = null
  const note = (): void => {
    timer = null
    const title = planName(frontOf(doc), headingsOf(doc))
    const stage = Stage.safeParse(access.get()?.stage)
    void saveKnownPlan(user, {
      plan,
      title,
      stage: stage.success ? stage.data : 'draft',
      openedAt: Date.now(),
    })
  }
  const later = (): void => {
    if (timer !== null) clearTimeout(timer)
    timer = setTimeout(note, QUIET_MS)
  }
  note()
  doc.on('update', later)
  const stop = access.subscribe(later)
  return () => {
    if (timer !== null) {
      clearTimeout(timer)
      note()
    }
    doc.off('update', later)
    stop()
  }
}
