import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { Append, LogEntry } from '../../store/text/textStore.ts'
import { updatesAfter } from '../connection/stockCopy.ts'
import type { RoomText } from '../planText.ts'
import type { Sender } from '../validate/missedEdits.ts'
import { rangesOf } from '../validate/scanUpdate.ts'
import { groupIntoRows, type BatchRow, toAppend } from './rows.ts'
import {
  type FrameAdmission,
  admitFrame,
  conclude,
  type PendingFrame,
  priorRefusal,
  refuseApplied,
  type ValidatedFrame,
} from './validateFrame.ts'
import { mustMerge, remoteWrite, type WriteGuard } from './writeGuard.ts'

/** Limits for frames that share a job. The bytes also bound how far a user can overdraw the disk quota. */
const MAX_JOB_FRAMES = 500
const MAX_JOB_BYTES = 64 * 1024

/** Live edits cannot make each other stale (WriteGuard). */
const isLiveEdit = ({ item: { step2, basis }, isStale }: FrameAdmission): boolean =>
  !step2 && !isStale && (basis === null || (!basis.exclusive && basis.graceMs > 0))

const isUnconditional = ({ item: { step2, basis }, denied }: FrameAdmission): boolean =>
  basis === null || (step2 && denied !== null)

/** One plan's frames for one commit, validated in arrival order. */
export class Batch {
  validated: ValidatedFrame[] = []
  rows: BatchRow[] = []
  private readonly frames: readonly PendingFrame[]
  private readonly text: RoomText
  private readonly guard: WriteGuard | null
  /** Set after the store refused a merged row, to find the offending frame. */
  private oneRowPerFrame = false

  constructor(frames: readonly PendingFrame[], text: RoomText, guard: WriteGuard | null) {
    this.frames = frames
    this.text = text
    this.guard = guard
  }

  /** Returns the rows to append, or a promise if a worker is needed. Call it again once that has resolved. */
  validate(): Append[] | Promise<void> {
    const { frames, validated } = this
    for (let item = frames[validated.length]; item !== undefined; item = frames[validated.length]) {
      const code = priorRefusal(item)
      if (code !== null) {
        validated.push({ item, kind: 'refused', code })
        continue
      }
      const admission = this.admit(item)
      const verdict = this.text.validateFast(admission.candidate)
      if (verdict === null) return this.validateInWorker(admission)
      validated.push(conclude(admission, verdict))
    }
    this.rows = groupIntoRows(
      validated.filter((one) => one.kind === 'stored'),
      this.oneRowPerFrame,
    )
    return this.rows.map(toAppend)
  }

  /** Records that the store refused a row. The text must then be reset and the batch restarted. */
  refuseRow(index: number, code: RefusalCode): void {
    const [frame, ...others] = this.rows[index]?.frames ?? []
    if (frame === undefined) throw new RangeError(`the batch has no row ${index}`)
    if (others.length > 0) {
      this.oneRowPerFrame = true
      return
    }
    if (code === 'foreign-client-id' || code === 'too-many')
      for (const client of frame.clients) frame.item.state.rejectedClients.set(client, code)
    refuseApplied(frame.item, code)
  }

  /** Whether the verdicts still hold after rows from other relays. Updates of different client ids commute. */
  canFollow(missed: readonly LogEntry[]): boolean {
    const clients = new Set(
      missed.flatMap(({ update }) => rangesOf(update).structs.map(({ client }) => client)),
    )
    const writes = missed.map(remoteWrite)
    return this.rows
      .flatMap(({ frames }) => frames)
      .every(
        (frame) =>
          frame.item.sender === null &&
          !frame.clients.some((client) => clients.has(client)) &&
          !mustMerge(frame.item, writes),
      )
  }

  restart(): void {
    this.validated = []
    this.rows = []
  }

  private admit(item: PendingFrame): FrameAdmission {
    return admitFrame(
      item,
      this.guard?.isStale(item, this.text.seq, this.validated) ?? false,
      this.senderOf(item),
    )
  }

  private senderOf({ sender, state }: PendingFrame): Sender | undefined {
    if (sender === null) return undefined
    const { read, ...known } = sender
    const batched = this.validated.flatMap((one) =>
      one.kind === 'stored' && one.item.state !== state ? one.update : [],
    )
    return { ...known, unread: [...updatesAfter(read), ...batched] }
  }

  private async validateInWorker(first: FrameAdmission): Promise<void> {
    const admissions = this.fillJob(first)
    const verdicts = await this.text.validateInWorker(
      admissions.map(({ candidate }) => candidate),
      first.item.state.connection.person.user.id,
    )
    for (const [index, admission] of admissions.entries()) {
      const verdict = verdicts[index]
      if (verdict !== undefined) this.validated.push(conclude(admission, verdict))
    }
  }

  /** Adds the following frames, as long as their admission cannot depend on the verdicts before them. */
  private fillJob(first: FrameAdmission): FrameAdmission[] {
    const admissions = [first]
    const at = this.validated.length
    let bytes = first.item.update.byteLength
    let areLiveEdits = isLiveEdit(first)
    for (const item of this.frames.slice(at + 1, at + MAX_JOB_FRAMES)) {
      bytes += item.update.byteLength
      if (bytes > MAX_JOB_BYTES || priorRefusal(item) !== null) break
      // Its sender has not read what others send in this job.
      if (item.sender !== null && admissions.some((one) => one.item.state !== item.state)) break
      const admission = this.admit(item)
      areLiveEdits &&= isLiveEdit(admission)
      if (!areLiveEdits && !isUnconditional(admission)) break
      admissions.push(admission)
    }
    return admissions
  }
}
