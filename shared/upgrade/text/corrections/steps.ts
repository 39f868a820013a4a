import type { Correction } from '#shared/plan/decisions/correction.ts'
import { type UpgradeStep, upgrade } from '../../step.ts'
import { readCorrections } from './corrections.ts'
import type { StoredAttributes } from './stored.ts'
import type { Said } from './traces.ts'

/** A goal or item block: its attributes, its entries as its words give them, and what overrides those. */
export type CorrectedBlock = {
  attributes: StoredAttributes
  said: readonly Said[]
  corrections: Correction[]
}

export const CORRECTION_UPGRADES: readonly UpgradeStep<CorrectedBlock>[] = [
  {
    name: 'corrections in attributes',
    writtenUpTo: '0.9',
    up: (block) => {
      const corrections = readCorrections(block.attributes, block.said)
      return corrections.length === 0 ? block : { ...block, corrections }
    },
  },
]

export const storedCorrections = (attributes: StoredAttributes, said: readonly Said[] = []): Correction[] =>
  upgrade(CORRECTION_UPGRADES, { attributes, said, corrections: [] }).corrections
