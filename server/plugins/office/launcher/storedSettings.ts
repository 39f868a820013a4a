import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { Mutex } from '../../../lib/mutex.ts'
import { readJsonFile } from '../../../lib/readJsonFile.ts'
import { writeAtomically } from '../../../store/backup/disk.ts'

/** Loose, so that a later version's settings survive. A damaged value falls back to the safe one. */
const Values = z.looseObject({
  isOpenToOffice: z.boolean().catch(false),
  usesHttps: z.boolean().catch(false),
  /** The last address on the office network. */
  officeAddress: z.string().nullable().catch(null),
  backupFolder: z.string().nullable().catch(null),
})
type Values = z.infer<typeof Values>

const read = (file: string): Values => readJsonFile(Values, file) ?? Values.parse({})

/** What was chosen on the settings page. It describes this computer, so it is in no backup or archive. */
export class StoredSettings {
  values: Values
  private readonly file: string
  private readonly mutex = new Mutex()

  constructor(data: string) {
    this.file = join(data, 'settings.json')
    this.values = read(this.file)
  }

  save(change: Partial<Values>): Promise<void> {
    return this.mutex.run(async () => {
      const values = { ...this.values, ...change }
      await writeAtomically(this.file, (part) => writeFileSync(part, JSON.stringify(values, null, 2)))
      this.values = values
    })
  }
}
