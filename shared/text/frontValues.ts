import type * as Y from 'yjs'
import { FRONT_UPGRADES } from '#shared/upgrade/front/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { FRONT } from './roots.ts'

export type FrontValues = Readonly<Record<string, unknown>>

/** Stored values of a `front` map in today's form. */
export const upgradeFront = (values: FrontValues): FrontValues => upgrade(FRONT_UPGRADES, values)

export const frontValuesOf = (doc: Y.Doc): FrontValues =>
  upgradeFront(Object.fromEntries(doc.getMap(FRONT).entries()))
