import type { FileHash } from '#shared/plan/files/file.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { isSharedFile } from '#shared/record/audience.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { LruCache } from '../../lib/lruCache.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { isInFrozenText } from '../erasure/files.ts'
import { runPlanJob } from './runPlanJob.ts'

const MAX_CACHED_BYTES = 1024 * 1024
/** An estimate for one hash in memory. */
const HASH_BYTES = 100

/** Decides who reads a plan's files (RULES J9). It caches each text's images by log position. */
export class FileAccess {
  private readonly store: Store
  private readonly images = new LruCache<PlanId, { seq: number; hashes: FileHash[] }>(MAX_CACHED_BYTES)

  constructor(store: Store) {
    this.store = store
  }

  /** For somebody who sees the plan. Others than writers get shared attachments, and the present text's images. */
  async mayRead({ user, role, guest }: Session, plan: PlanRecord, hash: FileHash): Promise<boolean> {
    if (seesAllPlans(role)) return true
    if (!guest && isSharedFile(await readRecordState(this.store, plan.id), hash)) return true
    return (await this.imagesOf(plan, user)).includes(hash) || isInFrozenText(this.store, plan.id, hash)
  }

  private async imagesOf({ id, seq }: PlanRecord, user: UserId): Promise<FileHash[]> {
    const cached = this.images.get(id)
    if (cached?.seq === seq) return cached.hashes
    const hashes = await runPlanJob('images', { plan: id, user }, () => this.store.texts.encoded(id, seq))
    this.images.set(id, { seq, hashes }, (hashes.length + 1) * HASH_BYTES)
    return hashes
  }
}
