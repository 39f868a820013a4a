import { lazyDialog } from '../../ui/lazyDialog.tsx'

/** The sign-out dialog, loaded on demand. */
export const SignOut = lazyDialog(async () => ({
  default: (await import('./SignOutDialog.tsx')).SignOutDialog,
}))
