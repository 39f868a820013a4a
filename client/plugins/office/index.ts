import { lazyPage, lazyPart } from '../lazy.tsx'
import type { ClientPlugin } from '../types.ts'

export const office: ClientPlugin = {
  pages: [
    { path: '/settings', isEntry: true, Page: lazyPage(() => import('./settings/SettingsPage.tsx')) },
    { path: '/https', isEntry: true, Page: lazyPage(() => import('./https/HttpsPage.tsx')) },
    { path: '/https/enter', isEntry: true, Page: lazyPage(() => import('./https/HttpsArrival.tsx')) },
  ],
  slots: {
    insecureNotes: lazyPart(() => import('./https/HttpsNote.tsx')),
    firstRun: lazyPart(() => import('./restore/FirstRunBackups.tsx')),
  },
}
