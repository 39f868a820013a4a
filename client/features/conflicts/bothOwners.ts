import type * as Y from 'yjs'
import { readWith } from '#shared/documents/fieldChanges/fieldChangesOfPatch.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import type { Conflict, Patch } from '#shared/text/merge/merging/conflict.ts'
import { type Node, ownText, sameList } from '#shared/text/merge/node.ts'

const ownersOf = ({ goals, monthly }: Plan): string[][] => [...goals, ...monthly].map(({ owners }) => owners)

/** For two versions that name different owners: the patch that adds ours behind theirs. Null unless that reads as both. */
export function bothOwners(doc: Y.Doc, { kind, before, theirs: words, patch }: Conflict): Patch | null {
  const { from, to, cell } = patch
  const [node] = from
  if (kind !== 'text' || node === undefined || from.length !== 1 || to.length !== 1) return null
  const read = (nodes: readonly Node[]): string[][] => ownersOf(readWith(doc, nodes, cell))
  const [current, wanted] = [read(from), read(to)]
  const index = current.findIndex((owners, place) => !sameList(owners, wanted[place] ?? []))
  const [theirs = [], ours = []] = [current[index], wanted[index]]
  const added = ours.filter((owner) => !theirs.includes(owner))
  const last = theirs.at(-1)
  if (last === undefined || added.length === 0 || theirs.every((owner) => ours.includes(owner))) return null
  const text = ownText(node)
  // The same name may also stand earlier in the sentence.
  const near = text.indexOf(before + words) + before.length - last.length
  const start = text.indexOf(last, near)
  if (start < 0) return null
  const end = start + last.length
  for (const separator of /\p{Script=Han}/u.test(last + added.join('')) ? ['、'] : [', ', ' and ']) {
    const both = [
      nodeWithText(node, text.slice(0, end) + separator + added.join(separator) + text.slice(end)),
    ]
    if (sameList(read(both)[index] ?? [], [...theirs, ...added])) return { ...patch, to: both }
  }
  return null
}
