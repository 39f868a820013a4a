import { type ComponentType, useEffect, useState } from 'react'
import { loadWithRetry } from '../lib/prefetch.ts'

const loaded = new WeakMap<object, unknown>()

/** Loads a module ahead of its first use, which then shows no fallback. */
export async function loadModule<T extends object>(load: () => Promise<T>): Promise<T> {
  const module = await loadWithRetry(load)
  loaded.set(load, module)
  return module
}

/**
 * Loads a module after the first render, and returns null until then. `React.lazy` would delay the reveal by up to
 * 300 ms and time-slice it, which makes TipTap destroy its editor. If it cannot load, the rest of the page stays.
 */
export function useLazyModule<T extends object>(load: () => Promise<T>): T | null {
  const [module, setModule] = useState(() => (loaded.get(load) as T | undefined) ?? null)
  const isLoaded = module !== null
  useEffect(() => {
    if (isLoaded) return undefined
    // Let the fallback paint first.
    const timer = setTimeout(() => {
      loadModule(load).then(setModule, (cause: unknown) => console.warn(cause))
    })
    return () => clearTimeout(timer)
  }, [load, isLoaded])
  return module
}

/** Shows `Fallback` until the component has loaded. */
export function lazyComponent<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  Fallback: ComponentType<Props>,
): ComponentType<Props> {
  return function Lazy(props: Props) {
    const module = useLazyModule(load)
    return module === null ? <Fallback {...props} /> : <module.default {...props} />
  }
}
