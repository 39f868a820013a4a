import { expect, test } from 'vitest'
import { scenario } from '../harness/cases.ts'
import { runEncounters } from '../harness/merge/encounters.ts'
import { runHistory } from '../harness/merge/history.ts'
import { fork, type Merge, plainYjs, threeWay } from '../harness/merge/replicas.ts'

scenario({
  title: 'offline edits on 2 to 4 replicas merge as intended or become conflicts',
  test: 10,
  soak: 5000,
  run: (seed) => {
    const { failure } = runHistory(seed, threeWay, true)
    if (failure !== null) throw new Error(failure)
  },
})

scenario({
  title: 'in a plan whose words repeat, two ways to do one thing are one question, and other edits both hold',
  test: 40,
  soak: 5000,
  run: (seed) => expect(runEncounters(seed, threeWay).faults).toEqual([]),
})

// Prose in which the reader finds rows: converted punctuation, a cut beside a sum, and a line that becomes a cost.
test.each([83, 149, 269])('the rows leave history %i to the merge of words', (seed) => {
  expect(runHistory(seed, threeWay, true).failure).toBeNull()
})

test.each([
  ['a word replaced throughout, after which a goal is no longer read, doubles no clause', 50],
  ['a word replaced throughout, after which two goals are read as one, loses no clause', 150],
  ['a deleted paragraph with two goals, one of them edited, is asked about whole', 459],
  ['a typed paragraph that is read differently after the merge is not written again as a cost', 794],
  ['a sum that was typed among contested words is not also written as a label', 1239],
  ['a paragraph that one side put into a list and the other moved stays in the text', 530],
  ['an item that was put into a list stays in the text while another line is moved', 758],
  ['a paragraph that was made a goal stays one when a section is moved above it', 2015],
  ['an item that was made a heading stays one when its section is moved', 2610],
  ['an item that was made a goal stays one when its section is moved', 3828],
  ['an item that is moved above a numbered list does not become its first line', 79],
])('%s', (_, seed) => {
  expect(runHistory(seed, threeWay, true).failure).toBeNull()
})

// Known faults of the merge of words. Each is in a conflict's choice, not in the merged text.
test.fails.each([
  ['choosing a paragraph that a range deletion cut into repeats its figure', 1306],
  ['a choice of a figure in an item that was lifted out of its list is refused as changed', 2824],
])('%s', (_, seed) => {
  expect(runHistory(seed, threeWay, true).failure).toBeNull()
})

// Coincidental matches across blocks, a split inside deleted text, and month changes against joins and splits.
test.each([
  209, 452, 590, 695, 761, 872, 1236, 1538, 2189, 2232, 3832, 4324, 100325, 100958, 101450, 103792, 104417,
  104657,
])('the hard history %i merges correctly', (seed) => {
  expect(runHistory(seed, threeWay).failure).toBeNull()
})

test.each([
  ['a mark survives a deletion across blocks that share a phrase', 201398],
  ['a split beside an ambiguous deletion does not cut a word', 201680],
  ['a block rewritten under a new id does not stay beside its edited original', 7314052],
  ['a mark on deleted text does not pass to an equal character', 7314402],
  ['the start of a block that was joined at both ends is not duplicated', 7314841],
  ['a mark on an inserted clause does not pass to an equal character', 9531245],
  ['a new block between the halves of a split is not taken for its deleted ending', 10640656],
  ['choosing an edit beside a misaligned word does not repeat it', 10640143],
  ['a join and a split between the same two words both take effect', 12001721],
  ['a block rewritten under a new id does not stay beside its realigned original', 12002624],
  ['choosing an edit in a range replaced across blocks removes all of the replacement', 11003255],
  ['a conflict covers both blocks that were joined and split elsewhere', 1798201268],
  ['a row deletion can be chosen next to a row with a filler cell', 1798198228],
  ['a deleted word does not come back with the block that was split off before it', 1798202028],
  ['an untouched block survives the replacement of the block below', 13000997],
  ['an untouched block survives an edit of the lifted list item below', 13002984],
  ['restoring a block does not repeat its first word, joined to the block above', 13001016],
  ['restoring a block does not repeat its last word, split off before', 13002221],
  ['restoring a heading removes the word that replaced it in the block above', 13000268],
  ['a heading that was joined and retyped does not stay beside its edited original', 14000982],
  ['restoring a block does not repeat the one word that a deletion left of it', 1798205406],
  ['restoring a block does not repeat its first word, joined and cut off by a new clause', 1798225406],
  ['restoring a block does not repeat a word taken for the rewrite of another', 1798226185],
  ['restoring a block does not repeat its middle, left between two deletions', 1798226699],
  ['the ending of a deleted block is not kept both in it and in a new block', 1798228125],
  ['a figure between a deletion and a new clause is not lost', 31000521],
  ['a figure retyped at the end of a range deletion does not stay beside the original', 31001260],
  ['a deleted word is not rebuilt from the characters of two others', 47002197],
  ['restoring a block removes the figure that replaced its own in the block above', 31001701],
  ['choosing a clause removes all of the range that replaced it across a comma', 31001704],
])('%s', (_, seed) => {
  expect(runHistory(seed, threeWay).failure).toBeNull()
})

test.each([297, 20261698, 20261929])(
  'a conflict’s choice applies to the merged text of history %i',
  (seed) => {
    expect(runHistory(seed, threeWay, true).failure).toBeNull()
  },
)

test.each<[string, Merge]>([
  ['Yjs alone', plainYjs],
  ['a merge that hides its conflicts', (...docs) => ({ ...threeWay(...docs), conflicts: [] })],
  ['a merge that drops our edits', (_base, _ours, theirs) => ({ doc: fork(2, theirs), conflicts: [] })],
])('the oracle rejects %s', (_, merge) => {
  const seeds = Array.from({ length: 50 }, (_none, index) => index + 1)
  expect(seeds.some((seed) => runHistory(seed, merge).failure !== null)).toBe(true)
})
