import { buffer } from 'node:stream/consumers'
import { type Decoder, readAny } from 'lib0/decoding'
import { MAX_JSON_BYTES } from '#shared/plan/validation/limits.ts'
import { MAX_RECOVERY_BYTES } from '#shared/wire/recoveryFile.ts'
import { recoveryApi, RecoveryUpload, START_HEADER } from '#shared/wire/routes/recovery.ts'
import type { Deps } from '../../features/deps.ts'
import { requireStartLink } from '../../features/people/founding.ts'
import { visiblePlans } from '../../features/plans/access.ts'
import { planTitleOf } from '../../features/plans/planRows.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import type { FailedAttemptLimiter } from '../../ops/limits/failedAttemptLimiter.ts'
import { runTextJob } from '../../store/text/texts.ts'
import { readChunks, parseRequestPart } from './body.ts'
import type { Handle } from './router.ts'
import { signIn } from './session.ts'

/** A file takes about a dozen reads, whatever its size. */
const MAX_READS = 100_000

/** Stops early, because two bytes of the upload can decode to an object. */
function boundedDecoder(arr: Uint8Array): Decoder {
  let [position, reads] = [0, 0]
  return {
    arr,
    get pos() {
      return position
    },
    set pos(next) {
      if (++reads > MAX_READS) throw new RangeError('the upload has too many values')
      position = next
    },
  }
}

function parseUpload(bytes: Uint8Array): RecoveryUpload {
  let upload: unknown
  try {
    upload = readAny(boundedDecoder(bytes))
  } catch {
    throw malformed('', 'The upload is not in lib0’s encoding, or has too many values')
  }
  return parseRequestPart(RecoveryUpload, upload, 'body')
}

/** Rebuilding a committee from its members' devices, and what those devices ask afterwards. */
export function recoveryRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, now } = deps

  // On the main thread, because an empty installation has nobody else to serve.
  handle(recoveryApi.recover, async ({ c }) => {
    if (await store.committees.exist()) throw new ApiError('not-found')
    const token = c.req.header(START_HEADER) ?? ''
    await guesses.guard(c, () => requireStartLink(store, token))
    const { files, chair } = parseUpload(await buffer(readChunks(c, MAX_RECOVERY_BYTES + MAX_JSON_BYTES)))
    const { commitRecovery, prepareRecovery } = await import('../../features/recovery/recoverCommittee.ts')
    const { RecoveryError } = await import('../../features/recovery/readRecoveryFile.ts')
    try {
      const recovery = await prepareRecovery(files, now())
      if (chair === undefined) return { status: 'checked' as const, report: recovery.report }
      const finish = async (): Promise<string> => {
        await store.startLinks.markUsed(token, now())
        return store.sessions.create(chair, recovery.committee.id, now())
      }
      const secret = await commitRecovery(store, recovery, { chair, finish })
      // The hourly check found no committee. A failure shows in the backups' status.
      await deps.ops.backups.runNow()
      return { status: 'recovered' as const, me: await signIn(deps, c, secret) }
    } catch (cause) {
      if (!(cause instanceof RecoveryError)) throw cause
      return { status: 'refused' as const, file: cause.file, problem: cause.problem }
    }
  })

  handle(recoveryApi.info, async ({ by }) => {
    const recovery = by.guest ? null : await store.journal.recovery(by.committee)
    if (recovery === null) return null
    const losses = []
    for (const plan of await visiblePlans(store, by))
      for (const loss of recovery.losses.filter((one) => one.plan === plan.id))
        losses.push({ ...loss, title: await planTitleOf(deps, plan) })
    const name = recovery.byOperator ? null : await store.members.nameOf(recovery.author)
    return { at: recovery.at, by: name, losses }
  })

  handle(recoveryApi.base, async ({ by: { user, committee }, plan: { id } }) => {
    if ((await store.journal.recovery(committee)) === null) return null
    const snapshot = await runTextJob('extent', { plan: id, user }, () => store.texts.encoded(id, 1))
    return { epoch: deps.epoch, snapshot: Buffer.from(snapshot).toString('base64') }
  })
}
