import { createHash } from 'node:crypto'
import { basename } from 'node:path'
import * as Y from 'yjs'
import { PlanId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { StoredPlan } from './exportJob.ts'

/** A file's content in the form that an export takes. */
export function planOfFile(file: string, { front, blocks, nodes, files }: PlanContent): StoredPlan {
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks, nodes)
  // A file has no id; its name and title keep calendar UIDs stable between runs.
  const hash = createHash('sha256').update(`${basename(file)}\n${planName(front, blocks)}`)
  const id = PlanId.parse(hash.digest('base64url').slice(0, 22))
  // A file has no stage either, so it is converted as it is.
  const edition = { kind: 'unmarked' } as const
  return { id, updates: [Y.encodeStateAsUpdate(doc)], edition, files, threads: [], names: new Map() }
}
