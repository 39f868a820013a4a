/** What a restore would take back. It reads the current data as it is, because that may be damaged or older. */
import { existsSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { CORRECTION_KINDS } from '#shared/record/adoption/verifyCorrections.ts'
import { Undone } from '#shared/wire/restore.ts'
import { schemaVersion } from '../sqlite/migrate.ts'

/** The first schema with adoption. */
const FROZEN_TEXTS_SCHEMA = 11
const PLAN_SUMMARIES_SCHEMA = 21

const COMMITTEES = `
  SELECT 'committee' AS kind, name AS committee, '' AS subject, created_at AS at
  FROM committees WHERE id NOT IN (SELECT id FROM backup.committees) ORDER BY at`

const PLANS = `
  SELECT 'plan' AS kind, c.name AS committee, p.created_at AS at,
    concat_ws(' ', s.summary ->> 'title', '/plan/' || p.id) AS subject
  FROM plans p JOIN committees c ON c.id = p.committee LEFT JOIN plan_summaries s ON s.plan = p.id
  WHERE p.deleted_at IS NULL AND p.id NOT IN (SELECT id FROM backup.plans) ORDER BY at`

const ADOPTED_PLAN = `
  concat_ws(' ', iif(json_valid(f.canonical), f.canonical ->> '$.plan.title', NULL), '/plan/' || p.id) AS subject,
  f.seal ->> '$.corrections[#-1].isVoid' AS isVoid`

const ADOPTIONS = `
  SELECT 'adoption' AS kind, c.name AS committee, ${ADOPTED_PLAN},
    (SELECT at FROM journal WHERE scope = 'plan:' || p.id AND seq = f.seal ->> 'seq') AS at
  FROM frozen_texts f JOIN plans p ON p.id = f.plan JOIN committees c ON c.id = p.committee
  WHERE f.seal IS NOT NULL
    AND (f.plan, f.round) NOT IN (SELECT plan, round FROM backup.frozen_texts WHERE seal IS NOT NULL)
  ORDER BY at`

const CORRECTIONS = `
  SELECT 'correction' AS kind, c.name AS committee, ${ADOPTED_PLAN}, j.at
  FROM plans p JOIN committees c ON c.id = p.committee JOIN journal j ON j.scope = 'plan:' || p.id
    LEFT JOIN frozen_texts f ON f.plan = p.id AND f.seal IS NOT NULL
  WHERE iif(json_valid(j.body), j.body ->> 'kind', NULL) IN (${CORRECTION_KINDS.map((kind) => `'${kind}'`).join()})
    AND NOT EXISTS (SELECT 1 FROM backup.journal b WHERE b.scope = j.scope AND b.event = j.event)
  ORDER BY j.at`

const SIGNING_KEY = `SELECT value FROM meta WHERE key = 'signing-key'
  AND EXISTS (SELECT 1 FROM committees JOIN backup.committees USING (id))`

export type BackupComparison = {
  /** Null if the current data cannot be read. */
  undone: Undone[] | null
  /** The current key, if the backup is of the same installation. */
  signingKey: string | null
}

/** `backup` must be at the latest schema. */
export function compareWithCurrent(backup: string, current: string): BackupComparison {
  if (!existsSync(current)) return { undone: [], signingKey: null }
  try {
    using sqlite = new DatabaseSync(current, { readOnly: true })
    sqlite.prepare('ATTACH ? AS backup').run(backup)
    const since = (schema: number, ...queries: string[]) => (schemaVersion(sqlite) < schema ? [] : queries)
    const rows = [
      COMMITTEES,
      ...since(PLAN_SUMMARIES_SCHEMA, PLANS),
      ...since(FROZEN_TEXTS_SCHEMA, ADOPTIONS, CORRECTIONS),
    ].flatMap((sql) => sqlite.prepare(sql).all())
    const key = sqlite.prepare(SIGNING_KEY).get()?.['value']
    return { undone: Undone.array().parse(rows), signingKey: typeof key === 'string' ? key : null }
  } catch {
    // A broken database may be why a backup is restored.
    return { undone: null, signingKey: null }
  }
}
