import { type ComponentType, createElement, type ReactNode } from 'react'
import { PLUGINS } from './index.ts'
import type { Slots } from './types.ts'

const componentsFor = <Name extends keyof Slots>(name: Name): ComponentType<Slots[Name]>[] =>
  PLUGINS.flatMap(({ slots }) => slots?.[name] ?? [])

/** Whether any plugin fills the slot. The core offers no way to one that is empty. */
export const isFilled = (name: keyof Slots): boolean => componentsFor(name).length > 0

/** Shows what the plugins have for one place. */
export function Slot<Name extends keyof Slots>({ name, ...props }: { name: Name } & Slots[Name]): ReactNode {
  return componentsFor(name).map((Component, key) =>
    createElement(Component as ComponentType<object>, { key, ...props }),
  )
}
