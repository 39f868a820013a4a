import { type ComponentType, useEffect, useState } from 'react'

const loaded = new WeakMap<object, unknown>()

/** Loads a module ahead of its first use, which then shows no fallback. */
export async function loadModule<T extends object>(load: () => Promise<T>): Promise<T> {
  const module = await load()
  loaded.set(load, module)
  return module
}

/**
 * Loads a module after the first render, and returns null until then. `React.lazy` would delay the reveal by up to
 * 300 ms and time-slice it, which makes TipTap destroy its editor. Load errors go to the error boundary.
 */
export function useLazyModule<T extends object>(load: () => Promise<T>): T | null {
  const [module, setModule] = useState(() => (loaded.get(load) as T | undefined) ?? null)
  const [error, setError] = useState<{ cause: unknown } | null>(null)
  const isLoaded = module !== null
  useEffect(() => {
    if (isLoaded) return undefined
    // Let the fallback paint first.
    const timer = setTimeout(() => {
      loadModule(load).then(setModule, (cause: unknown) => setError({ cause }))
    })
    return () => clearTimeout(timer)
  }, [load, isLoaded])
  if (error !== null) throw error.cause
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
