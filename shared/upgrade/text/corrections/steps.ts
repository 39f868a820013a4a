import type { Correction } from '#shared/plan/decisions/correction.ts'
import { type Step, upgrade } from '../../step.ts'
import { readCorrections } from './corrections.ts'
import type { Attributes } from './stored.ts'
import type { Said } from './traces.ts'

/** A goal or item block: its attributes, its entries as its words give them, and what overrides those. */
export type CorrectedBlock = { attributes: Attributes; said: readonly Said[]; corrections: Correction[] }

export const CORRECTION_UPGRADES: readonly Step<CorrectedBlock>[] = [
  {
    name: 'corrections in attributes',
    writtenUpTo: '0.9',
    up: (block) => {
      const corrections = readCorrections(block.attributes, block.said)
      return corrections.length === 0 ? block : { ...block, corrections }
    },
  },
]

export const storedCorrections = (attributes: Attributes, said: readonly Said[] = []): Correction[] =>
  upgrade(CORRECTION_UPGRADES, { attributes, said, corrections: [] }).corrections
