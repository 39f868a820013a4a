/** Whether a moving committee's copy may take the place of the data that its new server has. */
import { existsSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'

/** The new server may not have started yet, so its move can be on either side. */
const NEW_MOVES = `
  SELECT 1 FROM copy.meta WHERE key LIKE 'departure:%' AND value ->> 'key' NOT IN (
    SELECT value ->> 'key' FROM main.meta WHERE key LIKE 'departure:%' OR key LIKE 'arrival:%')`

/** A login link is left out, because the installer makes one for the chair. */
const OWN_WORK = `
  SELECT 1 FROM main.committees WHERE id NOT IN (SELECT id FROM copy.committees)
  UNION ALL SELECT 1 FROM main.plans WHERE id NOT IN (SELECT id FROM copy.plans)
  UNION ALL SELECT 1 FROM main.templates WHERE id NOT IN (SELECT id FROM copy.templates)
  UNION ALL SELECT 1 FROM main.heads h JOIN main.log l USING (row)
    WHERE NOT EXISTS (SELECT 1 FROM copy.log c WHERE (c.row, c.plan, c.seq, c.at) = (l.row, l.plan, l.seq, l.at))
  UNION ALL SELECT 1 FROM main.journal j
    WHERE iif(json_valid(j.body), j.body ->> 'kind', NULL) IS NOT 'login-link'
      AND NOT EXISTS (SELECT 1 FROM copy.journal c WHERE (c.scope, c.event) = (j.scope, j.event))`

/** `same-move`: `current` began as this very copy. `has-more`: it holds texts or events that the copy lacks. */
export function compareWithCopy(current: string, copy: string): 'same-move' | 'has-more' | 'replaceable' {
  if (!existsSync(current)) return 'replaceable'
  using sqlite = new DatabaseSync(current, { readOnly: true })
  sqlite.prepare('ATTACH ? AS copy').run(copy)
  if (sqlite.prepare(NEW_MOVES).get() === undefined) return 'same-move'
  return sqlite.prepare(OWN_WORK).get() === undefined ? 'replaceable' : 'has-more'
}
