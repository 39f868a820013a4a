import { lazyDialog } from '../../ui/lazyDialog.tsx'

/** The sign-out dialog, loaded on demand. */
export const SignOut = lazyDialog(() => import('./SignOutDialog.tsx'))
