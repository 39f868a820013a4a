import { existsSync, readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { authorityFor } from '../../../../server/plugins/office/https/authorities.ts'
import { issueCertificate } from '../../../../server/plugins/office/https/certificates.ts'
import { Listener } from '../../../../server/http/listener.ts'
import { databaseFile } from '../../../../server/store/sqlite/connection.ts'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { freePort } from '../../../harness/daemon.ts'
import { startBrowser, startOffice, primed, trust } from '../../../harness/office.ts'
import { foundCommittee } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { textFor } from '../../../harness/testServer.ts'
import { DraftsNote } from '../../../pages/drafts.ts'
import { HttpsPage } from '../../../pages/https.ts'
import { findProgram } from '../../../system.ts'

const CERTUTIL = findProgram('certutil')

test.skipIf(!existsSync(CERTUTIL))(
  '[soak] a colleague installs the authority, moves to https once her work is synced, and starts offline',
  async () => {
    const [httpsPort, home] = [await freePort(), tempFolder()]
    const server = await startOffice('gongni.test', { GONGNI_HTTPS_PORT: String(httpsPort) })
    const [http, https] = [server.origin, `https://gongni.test:${httpsPort}`]
    const chair = await foundCommittee(server)
    const plan = await chair.createPlan(SCHOOL_YEAR)

    // Without the authority, an invitation works and she stays on http.
    let laptop = await startBrowser(home, http)
    await laptop.goto((await chair.invite('member', plan)).link)
    await laptop.entry.join('李老师')
    await laptop.ready()
    await primed(laptop, plan)
    const guide = await (await laptop.newTab()).goto('/https')
    const steps = new HttpsPage(guide.page)
    await steps.says('还没有信任证书')
    await expectAccessible(steps)
    const certificate = await steps.downloadCertificate()
    await steps.page.goto(http)
    await guide.importDialog.open()
    await guide.importDialog.textbox.fill('还没导入的计划')
    await server.stop()
    await laptop.append('教工书画展', '（装证书前写的）')
    await laptop.sync.says('离线·待同步 1 处')
    await laptop.page.context().close()

    trust(home, certificate)
    await server.start()
    laptop = await (await startBrowser(home, http)).goto('/https')
    const waiting = new HttpsPage(laptop.page)
    await waiting.says('还只在这台设备上')
    await waiting.hyperlink('有填写的内容还没有保存').waitFor()
    const other = await (await laptop.newTab()).goto('/')
    await new DraftsNote(other.page).click('丢弃')
    await other.confirmation.click('丢弃')
    await new DraftsNote(other.page).root.waitFor({ state: 'detached' })
    await other.page.close()
    await waiting.openWork(/2026年工作计划/u)
    await laptop.page.waitForURL(`${https}/plan/${plan}`)
    expect(await textFor(chair, plan)).toContain('装证书前写的')
    await laptop.ready()
    await laptop.installed()

    // Links keep the http address. The socket works at the other one.
    const socket = laptop.page.waitForEvent('websocket', (one) => one.url().startsWith('wss:'))
    await laptop.page.goto(`${http}/plan/${plan}`, { waitUntil: 'commit' })
    await (await socket).waitForEvent('framereceived')
    await laptop.ready()
    await server.stop()
    await laptop.restartOffline()
    await laptop.editor.block('教工书画展（装证书前写的）').waitFor()
    await laptop.goOnline()

    const authority = await authorityFor(server.data, ['gongni.test'], Date.now())
    // Backups and archives are made from the database.
    expect(readFileSync(databaseFile(server.data)).includes(authority.key.split('\n')[2] ?? '')).toBe(false)

    // Even with the authority's key, no other name is accepted.
    const visit = async (host: string): Promise<unknown> => {
      const listener = new Listener(
        () => new Response('ok'),
        await issueCertificate(authority, [host], Date.now()),
      )
      onTestFinished(() => listener.close())
      return laptop.page.goto(`https://${host}:${await listener.listen('127.0.0.1', 0)}`)
    }
    await visit('gongni.test')
    await expect(visit('other.test')).rejects.toThrow('ERR_CERT_')
  },
)
