/**
 * Retakes the docs' pictures from the client in dist/. On Debian, they need fonts-noto-cjk and fonts-liberation.
 * The build reads the pictures that the guides link, so take a new one before linking it.
 *
 *   --out DIR       writes them there instead of docs/use/images
 *   --lang zh|en    takes only one language's
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import type { Locator } from 'playwright-core'
import { z } from 'zod'
import { JOURNEY_SWITCHES, launch } from '../harness/browser.ts'
import { source } from '../harness/programs.ts'
import { adviceFor, hasProgram } from '../system.ts'
import { fileOf, FOLDER, LANGUAGES } from './names.ts'
import { withPalette } from './palette.ts'
import { play } from './scenes.ts'
import { STORIES } from './stories.ts'

/** Hides toasts, and the page behind a dialog's edges. */
const STYLE =
  '.toast { opacity: 0 !important } [role=dialog] { border-radius: 0 !important; box-shadow: 0 0 0 2px white !important }'

/** A screenshot without hover, once two in a row are the same. Playwright hides the caret. */
async function settled(part: Locator): Promise<Buffer> {
  await part.page().mouse.move(0, 0)
  let last: Buffer | undefined
  for (let tries = 0; tries < 40; tries++) {
    const png = await part.screenshot({ animations: 'disabled', style: STYLE })
    if (last?.equals(png)) return png
    last = png
    await setTimeout(400)
  }
  throw new Error('the screen keeps changing')
}

const { values } = parseArgs({
  options: { out: { type: 'string', default: source(FOLDER) }, lang: { type: 'string' } },
})
const languages = values.lang === undefined ? LANGUAGES : [z.enum(LANGUAGES).parse(values.lang)]

if (!hasProgram('chromium')) throw new Error(adviceFor('chromium'))
if (process.platform === 'linux') {
  process.env['FONTCONFIG_FILE'] = join(import.meta.dirname, 'fonts.conf')
  if (spawnSync('fc-list', ['--quiet', 'Liberation Sans']).status !== 0)
    console.warn('Latin text will be in another font than in the docs: sudo apt-get install fonts-liberation')
}

mkdirSync(values.out, { recursive: true })
// The coloured edges of LCD text would use up the palette.
const browser = await launch([...JOURNEY_SWITCHES, '--disable-lcd-text', '--font-render-hinting=none'])
try {
  for (const language of languages)
    await play(browser, STORIES[language], async (name, part) => {
      const file = fileOf(name, language)
      const png = await withPalette(part.page(), await settled(part))
      writeFileSync(join(values.out, file), png)
      console.log(`${file}: ${Math.round(png.length / 1000)} KB`)
    })
} finally {
  await browser.close()
}
