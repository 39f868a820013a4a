import { lazyPage, lazyPart } from '../lazy.tsx'
import type { ClientPlugin } from '../types.ts'

export const federation: ClientPlugin = {
  pages: [
    { path: '/affiliate', isEntry: true, Page: lazyPage(() => import('./AffiliatePage.tsx')) },
    { path: '/federation', Page: lazyPage(() => import('./OverviewPage.tsx')) },
    { path: '/federation/:id', Page: lazyPage(() => import('./SubmissionPage.tsx')) },
  ],
  slots: {
    committee: lazyPart(() => import('./ParentSection.tsx')),
    inboxTop: lazyPart(() => import('./Deadlines.tsx')),
    adoptedLine: lazyPart(() => import('./SubmissionLine.tsx')),
    planNotes: lazyPart(() => import('./ReturnNote.tsx')),
  },
}
