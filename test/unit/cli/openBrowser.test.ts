import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openBrowser } from '../../../server/lib/openBrowser.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

const URL = 'http://127.0.0.1:9200/#a$&b'

test.skipIf(process.platform === 'win32')(
  'BROWSER is a list, and an opener that fails has opened nothing',
  async () => {
    const folder = tempFolder()
    const [failing, working, log] = [join(folder, 'no browser'), join(folder, 'browser'), join(folder, 'log')]
    writeFileSync(failing, '#!/bin/sh\nexit 3\n', { mode: 0o755 })
    writeFileSync(working, `#!/bin/sh\necho "$@" >> ${log}\n`, { mode: 0o755 })
    expect(await openBrowser(URL, { BROWSER: failing })).toBe(false)
    expect(await openBrowser(URL, { BROWSER: `${folder}/absent:${failing}:${working}:${working}` })).toBe(
      true,
    )
    expect(await openBrowser(URL, { BROWSER: `${working} --app=%s` })).toBe(true)
    expect(readFileSync(log, 'utf8')).toBe(`${URL}\n--app=${URL}\n`)
  },
)
