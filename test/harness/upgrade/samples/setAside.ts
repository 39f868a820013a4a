import type * as Y from 'yjs'
import type { SetAsideRecord } from '../../../../client/sync/storage/setAsideRecord.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import type { SetAsideSides } from '#shared/upgrade/setAside/steps.ts'
import { releasedJson } from '../../released.ts'
import { docOfUpdate } from '../drafts.ts'

const NAMES = ['block', 'cell', 'stray'] as const
const stored = (name: string) => releasedJson('38e9a3d', 'setAside.json')[name]

export function releasedSetAside(name: (typeof NAMES)[number]): { record: SetAsideRecord; current: Y.Doc } {
  const { record, current } = stored(name)
  const [base, mine] = [record.base, record.mine].map((state) => new Uint8Array(Buffer.from(state, 'base64')))
  return { record: { ...record, base, mine }, current: docOfUpdate(current) }
}

const treeOf = (update: string) => readTree(docOfUpdate(update))

export const samples = (): SetAsideSides[] =>
  NAMES.map(stored).map(({ record, current }) => ({
    record,
    base: treeOf(record.base),
    ours: treeOf(record.mine),
    current: treeOf(current),
  }))
