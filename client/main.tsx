import './pages/plan/loadEditor.ts'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './pages/App.tsx'
import { currentLanguage } from './i18n/language.ts'
import { registerServiceWorker } from './sw/register.ts'
import { isPageReady } from './lib/prefetch.ts'
import './ui/styles/tokens.css'
import './ui/styles/base.css'
import './ui/styles/controls.css'
import './ui/styles/header.css'
import './ui/styles/overlays.css'
import './ui/styles/layout.css'

function start(): void {
  document.documentElement.lang = currentLanguage()
  const root = document.querySelector('#root')
  if (root === null) throw new Error('the page has no #root')
  document.querySelector('#incomplete')?.remove()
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
