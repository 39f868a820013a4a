import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { topFiles } from '../../../../server/plugins/office/download/scripts.ts'
import { Autostart } from '../../../../server/plugins/office/launcher/autostart.ts'
import { runFile } from '../../../harness/desktop.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'

describe.runIf(process.platform === 'linux')('on Linux', () => {
  test.each([
    ['is refused', '#!/bin/sh\n', 0o644, /安全中心.*错误 126：.*Permission denied/u],
    ['is killed', '#!/bin/sh\nkill -9 $$\n', 0o755, /安全中心.*错误 137/u],
    ['is for another processor', '\u007FELF\0\0\0\0', 0o755, /x64 或 arm64/u],
    [
      'lacks a library',
      '#!/bin/sh\necho libatomic.so.1: cannot open >&2; exit 127\n',
      0o755,
      /安装 libatomic1/u,
    ],
    ['needs a newer system', '#!/bin/sh\necho no GLIBC_2.28 >&2; exit 1\n', 0o755, /太旧.*GLIBC_2\.28/u],
  ])('the launcher shows the error and its remedy if Node %s', async (_, node, mode, expected) => {
    const folder = tempFolder()
    mkdirSync(join(folder, 'app'))
    writeFileSync(join(folder, 'app/node'), node, { mode })
    writeFileSync(join(folder, 'start.sh'), topFiles(false, '1')['启动共拟.sh'] ?? '')
    const outcome = await runFile('/bin/sh', [join(folder, 'start.sh')], folder, { PATH: folder })
    expect(outcome).toEqual({ code: 1, output: expect.stringMatching(expected) })
  })

  test.each(['Hidden=true', 'X-GNOME-Autostart-enabled=false'])(
    'a login entry with %s stays off through an upgrade, until the chair switches it on',
    async (flag) => {
      const env = { XDG_CONFIG_HOME: tempFolder() }
      const file = join(env.XDG_CONFIG_HOME, 'autostart/gongni.desktop')
      const [old, upgraded] = [new Autostart('/old', env), new Autostart('/new', env)]
      await old.set(true)
      writeFileSync(file, `${flag}\n`, { flag: 'a' })
      expect(await old.isOn()).toBe(false)
      await upgraded.load()
      expect(await upgraded.isOn()).toBe(false)
      expect(readFileSync(file, 'utf8')).toContain('"/new/')
      await upgraded.set(true)
      expect(await upgraded.isOn()).toBe(true)
    },
  )
})
