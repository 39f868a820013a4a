import type { Editor } from '@tiptap/core'
import type { Deletion, DeletionQuery } from '#shared/wire/history.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import { restorePassages } from '#shared/writing/merge/restorePassages.ts'
import { call } from '../../api/call.ts'
import { editDirectly } from '../../editor/yjs/editDirectly.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { openVersion, whenSaved } from './versions.ts'

/** The latest deletions, newest first. They include this device's. */
export async function fetchDeletions(session: PlanSession, body: DeletionQuery): Promise<Deletion[]> {
  if (session.facts.get().connected) await whenSaved(session)
  return call(versionApi.deletions, { params: { plan: session.plan }, body })
}

/** Puts the deletions' passages back, as one undoable edit. */
export async function restoreDeletions(
  { plan, doc }: PlanSession,
  editor: Editor,
  deletions: readonly Deletion[],
): Promise<void> {
  const writes: (() => void)[] = []
  // Newest first, so that each passage finds the neighbours that it had.
  const sorted = deletions.toSorted((a, b) => b.seq - a.seq)
  for (const [seq, same] of Map.groupBy(sorted, (deletion) => deletion.seq)) {
    const [earlier, passages] = [await openVersion(plan, seq), same.flatMap((one) => one.passages)]
    writes.push(() => restorePassages(doc, earlier, passages))
  }
  editDirectly(editor, doc, () => writes.forEach((write) => write()))
}
