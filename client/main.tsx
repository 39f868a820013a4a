import './pages/plan/loadEditor.ts'
import { uuidv4 } from 'lib0/random'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './pages/App.tsx'
import { currentLanguage } from './i18n/language.ts'
import { registerServiceWorker } from './sw/register.ts'
import { isPageReady } from './lib/prefetch.ts'
import { tolerateTranslators } from './lib/translators.ts'
import './ui/styles/tokens.css'
import './ui/styles/base.css'
import './ui/styles/controls.css'
import './ui/styles/header.css'
import './ui/styles/overlays.css'
import './ui/styles/layout.css'

function start(): void {
  // Browsers have it only in a secure context, and libraries such as ical-generator do not check.
  if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID: uuidv4 })
  document.documentElement.lang = currentLanguage()
  const root = document.querySelector('#root')
  if (root === null) throw new Error('the page has no #root')
  document.querySelector('#incomplete')?.remove()
  tolerateTranslators()
  createRoot(root).render(
    <StrictMode>
      <App />
    </StrictMode>,
  )
  // Installing the service worker downloads the whole app.
  isPageReady.subscribe(() => void registerServiceWorker())
}

// index.html hides this notice in supported browsers. In others the app stays off, so no invitation is used up.
const notice = document.querySelector('#unsupported')
if (notice === null || getComputedStyle(notice).display === 'none') {
  notice?.remove()
  start()
}
