/** Imports a file into a new plan or a blank one, for the HTTP route. */
import { createHash } from 'node:crypto'
import type { PlanId } from '#shared/plan/ids.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { ImportQuery, PlanImported } from '#shared/wire/routes/imports.ts'
import { ApiError, malformed, refusedWith } from '../../lib/apiError.ts'
import { WHY_UNREADABLE } from '../../lib/unreadable.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import { DeadlineError } from '../../lib/workers/thread.ts'
import { submitUpdate } from '../../relay/transport/submitUpdate.ts'
import type { Session } from '../../store/people/sessions.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { Deps } from '../deps.ts'
import { actOnPlan, requirePlan } from '../plans/access.ts'
import { addFile } from '../plans/files.ts'
import { createStoredPlan } from '../plans/lifecycle.ts'
import type * as ImportJobs from './importJobs.ts'
import type { EncodedPlan, ImportJob, ImportJobResult } from './importJobs.ts'

/** The screen gives up on a file after as long. */
const DEADLINE_MS = 60_000
const MAX_ATTEMPTS = 3
/** A larger file takes a thread that other plans' jobs do not wait for. */
const LARGE_BYTES = 256 * 1024

const runImportJob = workerModule<typeof ImportJobs>(new URL('./importJobs.ts', import.meta.url), {
  deadlineMs: DEADLINE_MS,
})

/** `hash` is that of the bytes. */
export type UploadedFile = ImportQuery & { bytes: Uint8Array; hash: string }

/** The plan to import into, or null for a new one. A token reaches only the plans that it is bound to. */
export async function importTarget(store: Store, by: Session, id: PlanId): Promise<PlanRecord | null> {
  const isNew = !isTokenSession(by.session) && !(await store.plans.isIdTaken(id))
  return isNew ? null : requirePlan(store, by, id)
}

/** A request always writes under the same Yjs client id, so that id's owner shows whether it was done before. */
function idsOf(by: Session, id: PlanId, upload: UploadedFile): Pick<ImportJob, 'client' | 'idPrefix'> {
  const { hash, name, part = 1, keepAll = false } = upload
  const digest = createHash('sha256')
    .update(JSON.stringify([id, by.user, hash, name, part, keepAll]))
    .digest()
  return { client: digest.readUInt32BE(), idPrefix: digest.toString('base64url', 4, 13) }
}

function requireRead(result: ImportJobResult): Extract<ImportJobResult, { kind: 'read' }> {
  if (result.kind === 'read') return result
  if (result.kind === 'no-such-part')
    throw malformed('part', `Expected a number from 1 to ${result.parts}, for the plans in the file`, 'query')
  const { why } = result
  const invalid = { in: 'body', field: '', reason: WHY_UNREADABLE[why]('The file')[1] } as const
  throw new ApiError(why.startsWith('too-') ? 'too-large' : 'malformed', { invalid })
}

function explainDeadline(cause: unknown): never {
  if (!(cause instanceof Error && cause.cause instanceof DeadlineError)) throw cause
  throw new ApiError('too-large', {
    invalid: { in: 'body', field: '', reason: 'The file took too long to read. Keep only the plan.' },
  })
}

/** Returns false if somebody else has written in the plan since it was read. */
async function fillPlan(
  deps: Deps,
  by: Session,
  { id, seq }: PlanRecord,
  plan: EncodedPlan,
): Promise<boolean> {
  if (plan.summary) throw malformed('', 'The file is a summary, which can only become a new document')
  for (const [hash, image] of plan.images)
    await addFile(deps, by, id, { ...image, hash, size: image.bytes.length })
  const person = { session: by.session, user: { id: by.user, name: by.name } }
  const result = await submitUpdate(deps.relay, id, person, { seq, update: plan.update, vector: plan.vector })
  if (result === 'retry') return false
  if ('refusal' in result) throw refusedWith(result.refusal, { field: '', reason: 'The text was refused' })
  await actOnPlan(deps, by, id, ({ user }) =>
    deps.store.versions.save(id, result.seq, { kind: 'named', name: plan.versionName, author: user }),
  )
  return true
}

export async function importFile(
  deps: Deps,
  by: Session,
  id: PlanId,
  upload: UploadedFile,
): Promise<Omit<PlanImported, 'plan'>> {
  const { store } = deps
  const ids = idsOf(by, id, upload)
  const storage = deps.relay.diskQuota.forUser(by.user, by.session)
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const target = await importTarget(store, by, id)
    const isRepeated = target !== null && (await store.clientIds.owner(id, ids.client)) === by.user
    if (target !== null && !isRepeated && !mayWrite(by.role, target.stage)) throw new ApiError('plan-frozen')
    const owner = { plan: id, user: by.user, isLarge: upload.bytes.length > LARGE_BYTES }
    const result = await runImportJob('readImport', owner, async () => ({
      ...upload,
      ...ids,
      people: by.guest ? [] : (await store.members.list(by.committee)).map(({ name }) => name),
      into: target && (await store.texts.encoded(id, target.seq)),
    })).catch(explainDeadline)
    const { plan, parts, omitted } = requireRead(result)
    if (isRepeated) return { imported: false, parts, omitted }
    if (plan === 'not-blank') throw new ApiError('conflict')
    if (!storage.hasTokens()) throw new ApiError('too-many')
    for (const { bytes } of plan.images.values()) storage.consume(bytes.length)
    // The relay charges for an update to an existing plan.
    if (target === null) storage.consume(plan.update.length)
    const isStored = await (target === null
      ? createStoredPlan(deps, by, id, plan, plan.versionName).then(({ created }) => created)
      : fillPlan(deps, by, target, plan))
    if (isStored) return { imported: true, parts, omitted }
  }
  throw new ApiError('conflict')
}
