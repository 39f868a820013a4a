import type { ComponentType, ReactNode } from 'react'
import { prefetch } from '../lib/prefetch.ts'
import { lazyComponent } from '../ui/lazyComponent.tsx'
import { Loading } from '../ui/Loading.tsx'

type Load<Props> = () => Promise<{ default: ComponentType<Props> }>

const PageLoading = (): ReactNode => <Loading className="card-page" />

export const lazyPage = <Props extends object>(load: Load<Props>): ComponentType<Props> =>
  lazyComponent(load, PageLoading)

/** A part of a screen. It shows nothing until it has loaded, and is fetched ahead for offline use. */
export const lazyPart = <Props extends object>(load: Load<Props>): ComponentType<Props> =>
  lazyComponent(prefetch(load), () => null)
