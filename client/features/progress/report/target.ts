import type { ProgressView } from '../watchProgress.ts'

/** What a report dialog is opened for. With none of these, it records an expense. */
export type Target = { work?: string | undefined; goal?: string | undefined; adds?: true; corrects?: string }

export type ViewProps = { view: ProgressView }
export type ListProps = ViewProps & { onOpen: (target: Target) => void }
