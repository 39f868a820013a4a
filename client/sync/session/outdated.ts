/**
 * An editor with an older schema deletes unknown content on load. An outdated page therefore gets a one-way copy of the
 * document (RULES W13).
 */
import * as Y from 'yjs'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { Role, Stage } from '#shared/record/roles.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'

export const isOutdated = (access: AccessMessage | null): boolean =>
  access !== null && access.schema > SCHEMA_VERSION

/** Recomputes cached write access, which a page with an older schema may have stored as false. */
export function restoreAccess(kept: AccessMessage | null): AccessMessage | null {
  if (kept === null || isOutdated(kept)) return kept
  const [role, stage] = [Role.safeParse(kept.role), Stage.safeParse(kept.stage)]
  return { ...kept, mayWrite: role.success && stage.success && mayWrite(role.data, stage.data) }
}

/** A cached one-way mirror of a document. */
const copyOf = memoizeWeak((doc: Y.Doc): Y.Doc => {
  const copy = new Y.Doc()
  Y.applyUpdate(copy, Y.encodeStateAsUpdate(doc))
  doc.on('update', (update: Uint8Array) => Y.applyUpdate(copy, update))
  doc.on('destroy', () => copy.destroy())
  return copy
})

export const docForEditor = (doc: Y.Doc, access: AccessMessage | null): Y.Doc =>
  isOutdated(access) ? copyOf(doc) : doc
