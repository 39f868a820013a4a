/** Loads an untrusted archive into an empty database and verifies it there. */
import { detectType } from '#shared/plan/files/detectType.ts'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { Seal } from '#shared/record/adoption/seal.ts'
import type { SqlRow } from '../backup/readPages.ts'
import type { Database } from '../database.ts'
import { Store } from '../store.ts'
import type { TablePage } from './archivedTables.ts'
import { ArchiveError } from './archiveError.ts'
import { insertPages } from './insertPages.ts'
import { References } from './references.ts'

export type StagedCommittee = {
  committee: CommitteeId
  plans: number
  /** The public keys that sealed its adopted plans. */
  keys: string[]
  references: References
}

/** Files are shared by hash, so a wrong type would reach other committees. */
function checkFile({ hash, type, size, bytes }: SqlRow): void {
  if (!(bytes instanceof Uint8Array) || bytes.length !== size || detectType(bytes) !== type)
    throw new ArchiveError('damaged', `file ${String(hash)} has the wrong type or size`)
}

/** Passes the pages through, and fails at the end if they mention an id that the archive does not define. */
async function* checkPages(
  pages: AsyncIterable<TablePage>,
  committee: CommitteeId,
  references: References,
): AsyncGenerator<TablePage> {
  const defined = new References(committee)
  for await (const page of pages) {
    references.collect(page)
    for (const row of page.rows) {
      if (page.table === 'plans') defined.add('plan', row['id'])
      if (page.table === 'users') defined.add('author', row['id'])
      if (page.table !== 'files') continue
      checkFile(row)
      defined.add('file', row['hash'])
    }
    yield page
  }
  for (const kind of ['committee', 'plan', 'scope', 'author', 'file'] as const)
    for (const id of references.of(kind))
      if (!defined.of(kind).has(id)) throw new ArchiveError('damaged', `${kind} ${id} is outside the archive`)
}

/** The server follows these links in loops. */
async function checkAmendments({ query }: Database): Promise<void> {
  const plans = await query.selectFrom('plans').select(['id', 'amends']).execute()
  const amendments = Map.groupBy(plans, ({ amends }) => amends)
  const reached = new Set<PlanId | null>([null])
  for (const base of reached) for (const { id } of amendments.get(base) ?? []) reached.add(id)
  if (plans.some(({ id }) => !reached.has(id))) throw new ArchiveError('damaged', 'amendments form a cycle')
}

async function sealKeys({ query }: Database): Promise<string[]> {
  const rows = await query.selectFrom('frozen_texts').select('seal').execute()
  const seals = rows.flatMap(({ seal }) => (seal === null ? [] : Seal.parse(JSON.parse(seal))))
  return [...new Set(seals.flatMap((seal) => [seal, ...(seal.corrections ?? [])]).map(({ key }) => key))]
}

type Content = { committee: CommitteeId; exportedAt: number; pages: AsyncIterable<TablePage> }

export async function stagePages(
  db: Database,
  { committee, exportedAt, pages }: Content,
  at: number,
): Promise<StagedCommittee> {
  const references = new References(committee)
  await db.transaction(() => insertPages(db, checkPages(pages, committee, references)))
  const store = new Store(db)
  if (!(await store.committees.exist())) throw new ArchiveError('damaged', 'it holds no committee')
  await checkAmendments(db)
  const keys = await sealKeys(db)
  const { user } = await store.invites.createAuthor('Gongni', at)
  await store.journal.audit({ committee, user }, at, { kind: 'imported', exportedAt, keys })
  const result = await store.verify()
  if (!('corruption' in result)) return { committee, plans: result.plans, keys, references }
  const { table, row, why } = result.corruption
  throw new ArchiveError('damaged', `${table} (${row}): ${why}`)
}
