import { readFileSync, statSync } from 'node:fs'
import { parseEnv } from 'node:util'
import { decodeText, ENCODINGS } from '#shared/reading/inputs/decodeText.ts'
import { tr } from './locale.ts'

/** Among English names, a folder such as 张伟 would pass for Windows-1252, and the server would start without its data. */
const SETTINGS_ENCODINGS = ENCODINGS.filter((name) => name !== 'windows-1252')

/**
 * Adds Gongni's settings from `./.env` to `env`; variables that are already set win.
 * `GONGNI_ENV_FILE` names another file, or none when it is empty.
 */
export async function loadEnvFile(env: Record<string, string | undefined>): Promise<void> {
  const file = env['GONGNI_ENV_FILE'] ?? (statSync('.env', { throwIfNoEntry: false })?.isFile() ? '.env' : '')
  if (file === '') return
  // Not process.loadEnvFile: Notepad writes a BOM or GBK, and PowerShell writes UTF-16.
  const decoded = await decodeText(readFileSync(file), TextDecoder, SETTINGS_ENCODINGS)
  if (!decoded.ok) {
    if (decoded.why === 'empty') return
    throw new Error(
      tr(
        `${file} 不是文本文件。请另存为 UTF-8 纯文本。`,
        `${file} is not a text file. Save it as plain UTF-8.`,
      ),
    )
  }
  for (const [name, value] of Object.entries(parseEnv(decoded.text))) {
    if (/^GONGNI_|^(DATABASE|REDIS)_URL$/.test(name)) env[name] ??= value
  }
}
