/** Class lists in the layouts of student systems, forms and mail programs, with invented people. */
import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import { readFile, readText } from './read-roster.ts';
import { d, dale, linesOf, n, nneka, t, tomas } from './testing/lines.ts';

const both = [nneka, tomas];
const numbered = [`${nneka} #0041`, `${tomas} #0042`];
const sectioned = [`${nneka} #0041 §A`, `${tomas} #0042 §B`];

const layouts: Record<string, [lines: string[], expected: string[]]> = {
  'Canvas’s gradebook': [
    [
      'Student,ID,SIS User ID,SIS Login ID,Integration ID,Section,Lab 1 (9),Current Score',
      ',,,,,,Manual Posting,',
      '    Points Possible,,,,,,10.00,(read only)',
      `"Okafor, Nneka",7701,0041,${n},,A,9.00,90`,
      `"Ruiz, Tomás",7702,0042,${t},,B,8.00,80`,
      `"Student, Test",7799,,${'3f9a'.repeat(10)},,A and B,,`,
    ],
    [': Not a person', 'Points Possible: Not a person', ...sectioned, 'Test Student: Test account'],
  ],
  'Canvas without the registrar’s ids': [['Student,ID,SIS Login ID', `"Okafor, Nneka",7701,${n}`], [nneka]],
  'Canvas’s groups': [
    [
      'name,canvas_user_id,user_id,login_id,sections,group_name',
      `"Okafor, Nneka",7701,0041,${n},A,Red`,
      `"Ruiz, Tomás",7702,0042,${t},B,Red`,
    ],
    sectioned,
  ],
  Brightspace: [
    [
      'OrgDefinedId,Username,Last Name,First Name,Email,Sections,End-of-Line Indicator',
      `#0041,#nokafor,Okafor,Nneka,${n},A,#`,
      `#0042,#truiz,Ruiz,Tomás,${t},B,#`,
    ],
    sectioned,
  ],
  'Brightspace, where the username is the address': [
    [
      'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator',
      `#0041,#${n},Okafor,Nneka,#`,
      `#0042,#${t},Ruiz,Tomás,#`,
    ],
    numbered,
  ],
  'Moodle’s quiz report': [
    [
      'Surname,"First name","ID number","Email address",State,Grade/10.00',
      `Okafor,Nneka,0041,${n},Finished,9.00`,
      `Ruiz,Tomás,0042,${t},"In progress",-`,
      '"Overall average",,,,,9.00',
    ],
    [...numbered, 'Overall average: Not a person'],
  ],
  'Banner’s class list': [
    [
      'Course Information,,,,,',
      'Course Title,Distributed Systems,,,,',
      'Term,Autumn 2031,,,,',
      'Instructor,Ira Hale,ihale@campus.example,,,',
      'Enrollment Counts,Maximum,Actual,Remaining,,',
      'Wait List,0,0,0,,',
      ',,,,,',
      'Student Name,ID,Registration Status,Level,Class,Email',
      `"Okafor, Nneka",A00410,**Web Registered**,Undergraduate,Junior,${n}`,
      `"Ruiz, Tomás",A00420,Drop/Delete,Undergraduate,Senior,${t}`,
      `"Whitlock, Dale, III",A00430,**Registered**,Undergraduate,Senior,${d}`,
    ],
    ['Ira Hale: Above the headings', `${nneka} #A00410`, 'Tomás Ruiz: Drop/Delete', `Dale Whitlock III <${d}> #A00430`],
  ],
  eGrades: [
    [
      'Enrl Cd,Perm #,Grade,Final Units,Student Last,Student First Middle,Quarter,Course ID,Section,Email,ClassLevel',
      '',
      `08235,0041,,4.0,OKAFOR,NNEKA CHIOMA,F31,CS171,0100,${n},SR`,
    ],
    [`NNEKA CHIOMA OKAFOR <${n}> #0041 §0100`],
  ],
  'Google Forms': [
    [
      'Timestamp,Email Address,Which day suits you?,What is your full name?',
      `2031/09/01,${n},Monday,Nneka Okafor`,
      `2031/09/01,${t},Friday,Tomás Ruiz`,
    ],
    both,
  ],
  'a form that asks for no name': [
    ['Timestamp,Email Address,Which day suits you?', `2031/09/01,${n},Monday`, `2031/09/02,${t},Friday`],
    [` <${n}>`, ` <${t}>`],
  ],
  'a form that asks in its own words': [
    [
      'Timestamp,Email Address,Day,Who are you?',
      `2031/09/01,${n},Monday,Nneka Okafor`,
      `2031/09/02,${t},Friday,Tomás Ruiz`,
    ],
    both,
  ],
  'Google Classroom': [
    [
      'Last Name,First Name,Email Address,Essay',
      'Date,,,1-Sep-2031',
      'Points,,,100',
      `Okafor,Nneka,${n},90`,
      `Ruiz,Tomás,${t},`,
    ],
    ['Date: Not a person', 'Points: Not a person', ...both],
  ],
  'Google Contacts': [
    [
      'First Name,Middle Name,Last Name,Phonetic First Name,Name Prefix,Name Suffix,Nickname,Organization Name,E-mail 1 - Label,E-mail 1 - Value,E-mail 2 - Label,E-mail 2 - Value',
      `Nneka,,Okafor,Neka,Dr.,,Nikki,Campus,* Work,${n},Home,nikki@home.example`,
      `Dale,,Whitlock,,,Jr.,,Campus,* Work,${d},,`,
    ],
    [nneka, `Dale Whitlock Jr. <${d}>`],
  ],
  'Microsoft Forms': [
    [
      'ID,Start time,Email,Name,Your name,Your email',
      `1,9/1/31,anonymous,anonymous,Nneka Okafor,${n}`,
      `2,9/1/31,anonymous,anonymous,Tomás Ruiz,${t}`,
    ],
    both,
  ],
  TUMonline: [
    [
      '"PLACE";"FAMILY_NAME_OF_STUDENT";"FIRST_NAME_OF_STUDENT";"REGISTRATION_NUMBER";"EMAIL_ADDRESS";"GROUP"',
      `"confirmed place";"-";"Nneka";"0041";"${n}";"A"`,
      `"waiting list";"Ruiz";"Tomás";"0042";"${t}";"B"`,
    ],
    [`Nneka <${n}> #0041 §A`, 'Tomás Ruiz: waiting list'],
  ],
  'Autolab, without headings': [
    [`f31,${n},Okafor,Nneka,SCS,CS,3,L,15440,1,A`, `f31,${t},Ruiz,Tomás,CIT,ECE,2,L,15440,1,B`],
    both,
  ],
  'ids without headings': [
    [`0041001,Nneka,Okafor,${n}`, `0042001,Tomás,Ruiz,${t}`],
    [`${nneka} #0041001`, `${tomas} #0042001`],
  ],
  'a German list': [
    ['Matrikel-Nr.;Name;Vorname;E-Mail-Adresse;Übungsgruppe', `0041;Okafor;Nneka;${n};A`, `0042;Ruiz;Tomás;${t};B`],
    sectioned,
  ],
  'a French list': [
    [
      'N° étudiant;Nom de l’étudiant;Prénom;Adresse de courriel;Groupe',
      `0041;Okafor;Nneka;${n};A`,
      `0042;Ruiz;Tomás;${t};B`,
    ],
    sectioned,
  ],
  'a Spanish list': [
    ['Matrícula,Apellido Paterno,Apellido Materno,Nombre(s),Correo,Sección', `0041,Ruiz,Vega,Tomás,${t},A`],
    [`Tomás Ruiz Vega <${t}> #0041 §A`],
  ],
  'ids kept as formulas': [
    ['Student No.,Name,Email', `"=""0041""",Nneka Okafor,${n}`, `'0042,Tomás Ruiz,${t}`],
    numbered,
  ],
  'qualified names': [
    [
      'Parent Name,Course Name,Student Last Name,Student Middle Name,Legal First Name,Email ID',
      `Obi Okafor,DS,Okafor,Chioma,Nneka,${n}`,
    ],
    [nneka],
  ],
  'an empty preferred name': [
    ['Preferred Name,First Name,Last Name,Email', `Nikki,Nneka,Okafor,${n}`, `,Tomás,Ruiz,${t}`],
    both,
  ],
  'a whole name beside a part of it': [
    ['Name,First Name,Preferred Name,Email', `"Okafor, Nneka",Nneka,Nikki,${n}`, `Tomás Ruiz,Tomás,,${t}`],
    both,
  ],
  'headings in an unknown language': [
    ['Nambari,Jina,Anwani', `1,Nneka Okafor,${n}`, `2,Tomás Ruiz,${t}`],
    ['Jina: Looks like headings', ...both],
  ],
  'a title above such headings': [
    ['Mifumo 2031', 'Ukoo,Jina,Anwani', `Okafor,Nneka,${n}`, `Ruiz,Tomás,${t}`],
    ['Jina Ukoo: Looks like headings', ...both],
  ],
  'an instructor above the email column': [
    ['Instructor:,ihale@campus.example', 'Name,Email', `Nneka Okafor,${n}`],
    ['Instructor: Above the headings', nneka],
  ],
  'a note below the table': [
    ['Name,ID,Email', `Nneka Okafor,0041,${n}`, 'Total: 1,,', 'Questions to office@campus.example,,'],
    [`${nneka} #0041`, 'Total: 1: Not a person', 'Questions to: Not a row of the table'],
  ],
  'a table of instructors first': [
    [
      'Instructor Name,Email',
      'Ira Hale,ihale@campus.example',
      'Pat Moss,pmoss@campus.example',
      '',
      'Student Name,ID,Email',
      `Nneka Okafor,0041,${n}`,
    ],
    ['Ira Hale: Above the headings', 'Pat Moss: Above the headings', `${nneka} #0041`],
  ],
  'a label above the dropped students': [
    ['Name,Email', `Nneka Okafor,${n}`, 'Dropped students,', `Tomás Ruiz,${t}`],
    [nneka, 'Dropped students: Not a person', 'Tomás Ruiz: Dropped students'],
  ],
  'a last student without an address': [
    ['Last Name,First Name,Email', `Okafor,Nneka,${n}`, 'Ruiz,Tomás,'],
    [nneka, 'Tomás Ruiz <>'],
  ],
  'a message’s header': [
    [
      'From: Ira Hale <ihale@campus.example>',
      'Sent: Monday, 1 September 2031 09:00',
      `To: Okafor, Nneka <${n}>;`,
      ` Tomás Ruiz <${t}>`,
      `Cc: Whitlock, Dale, III <${d}>`,
      'Bcc: "Moss, Pat, Dr." <pmoss@campus.example>',
      'Subject: Week 1',
    ],
    ['Ira Hale: Sender', ...both, `Dale Whitlock III <${d}>`, 'Dr. Pat Moss <pmoss@campus.example>'],
  ],
  'a German message’s header': [
    ['Von: ihale@campus.example', `An: ${nneka}, ${tomas}`, `Kopie: ${dale}`, 'Betreff: Woche 1'],
    [': Sender', ...both, dale],
  ],
  'a message that holds the list': [
    [
      'From: office@campus.example',
      'To: ihale@campus.example',
      'Subject: Your class',
      '',
      'Name,Email',
      `Nneka Okafor,${n}`,
      `Tomás Ruiz,${t}`,
    ],
    both,
  ],
  'Outlook’s contacts': [
    ['Title,First Name,Last Name,E-mail Address,E-mail Display Name', `Dr,Nneka,Okafor,${n},Nneka Okafor (${n})`],
    [nneka],
  ],
  'a form’s name in two fields': [['Name (Last),Name (First),Contact Email', `Okafor,Nneka,${n}`], [nneka]],
  'one column under a qualified heading': [['Contact Email', n], [` <${n}>`]],
  'an instructor among typed lines': [
    ['Instructor: Ira Hale <ihale@campus.example>', nneka],
    ['Instructor: Ira Hale: Instructor', nneka],
  ],
  'a name and an address as the title': [
    ['Ira Hale,ihale@campus.example', '', 'Name,Email', `Nneka Okafor,${n}`],
    ['Ira Hale: Above the headings', nneka],
  ],
  'headings after the first people': [
    [`Nneka Okafor,${n}`, `Tomás Ruiz,${t}`, 'Name,Email', `Dale Whitlock,${d}`],
    [...both, dale],
  ],
  'one line of recipients': [[`To: ${nneka}; ${tomas}`], both],
  'suffixes and titles': [
    [`Whitlock, Jr., Dale <${d}>; Moss, Pat, Dr. <pmoss@campus.example>; Tomás Ruiz, PhD <${t}>`],
    [`Dale Whitlock Jr. <${d}>`, 'Dr. Pat Moss <pmoss@campus.example>', `Tomás Ruiz, PhD <${t}>`],
  ],
};

it.each(Object.entries(layouts))('an import reads %s', (_, [lines, expected]) => {
  expect(linesOf(readText(lines.join('\r\n')))).toEqual(expected);
});

it('an import reads Blackboard’s .xls, which is UTF-16 text', async () => {
  const rows = [
    ['Last Name', 'First Name', 'Username', 'Student ID', 'Last Access', 'Availability', 'Total [Total Pts: 10] |7'],
    ['Okafor', 'Nneka', n, '0041', '2031-09-01', 'Yes', '9'],
    ['Ruiz', 'Tomás', t, '0042', '2031-09-01', 'No', ''],
    ['Hale_PreviewUser', 'Ira', 'ihale_previewuser', '', '', 'Yes', ''],
  ];
  const text = rows.map((row) => row.map((cell) => `"${cell}"`).join('\t')).join('\r\n');
  expect(linesOf(await readFile(iconv.encode(text, 'utf-16le', { addBOM: true })))).toEqual([
    `${nneka} #0041`,
    'Tomás Ruiz: Availability: No',
    'Ira Hale_PreviewUser: Test account',
  ]);
});

it.each([
  'First name,Last name,Email address,Overall average',
  'Vorname,Nachname,E-Mail-Adresse,Gesamtdurchschnitt',
  'Prénom,Nom de famille,Adresse de courriel,Moyenne générale',
  'Nombre,Apellido(s),Dirección de correo,Promedio general',
  'Nom,Cognoms,Adreça electrònica,Mitjana global',
  'Nome,Cognome,Indirizzo email,Media generale',
  'Nome,Sobrenome,Endereço de e-mail,Média geral',
  'Voornaam,Achternaam,E-mailadres,Algemeen gemiddelde',
  'Förnamn,Efternamn,E-postadress,Medelvärde',
  'Fornavn,Efternavn,Mailadresse,Gennemsnit',
  'Etunimi,Sukunimi,Sähköpostiosoite,Keskiarvo',
  'Imię,Nazwisko,E-mail,Ogólna średnia',
  'Křestní jméno,Příjmení,E-mailová adresa,Celkový průměr',
  'Keresztnév,Vezetéknév,E-mail cím,Átlag',
  'Prenume,Nume,Adresă de email,Media generală',
  'Ad,Soyad,E-posta adresi,Genel ortalama',
  'Имя,Фамилия,Адрес электронной почты,Общее среднее',
  'Ім’я,Прізвище,Електронна пошта,Загальне середнє',
  'Όνομα,Επώνυμο,Διεύθυνση ηλεκτρονικού ταχυδρομείου,Μέσος όρος',
  'שם פרטי,שם משפחה,דוא״ל,ממוצע',
  'الاسم الأول,اسم العائلة,عنوان البريد الإلكتروني,المتوسط',
  'نام,نام خانوادگی,آدرس پست الکترونیک,میانگین',
  'ชื่อ,นามสกุล,อีเมล,ค่าเฉลี่ย',
  'Tên,Họ,Thư điện tử,Trung bình',
  'Nama depan,Nama belakang,Alamat surel,Rata-rata',
  '名,姓,メールアドレス,全平均',
  '名字,姓氏,電子郵件信箱,總平均',
  '이름,성,이메일 주소,전체 평균',
])('an import reads Moodle’s %s, with either part of the name first', (words) => {
  const [given, family, email, average] = words.split(',');
  // These addresses do not spell the names, so only the headings show the order.
  const people = ['Nneka Okafor <s1@campus.example>', 'Tomás Ruiz <s2@campus.example>', `${average}: Not a person`];
  for (const text of [
    `\ufeff${given},${family},${email}\nNneka,Okafor,s1@campus.example\nTomás,Ruiz,s2@campus.example\n,${average},`,
    `${family},${given},${email}\nOkafor,Nneka,s1@campus.example\nRuiz,Tomás,s2@campus.example\n${average},,`,
  ])
    expect(linesOf(readText(text))).toEqual(people);
});

it('an import puts a Korean family name first, also among others', () => {
  expect(linesOf(readText(`이름,성,이메일 주소\n민준,김,${d}\nNneka,Okafor,${n}\nTomás,Ruiz,${t}`))).toEqual([
    `김 민준 <${d}>`,
    ...both,
  ]);
});

it.each([
  ['Registration Status', 'Enrolled', 'Dropped'],
  ['Enrollment Status', 'Audit', 'Withdrawn (W)'],
  ['Status', 'Active', 'Not enrolled'],
  ['Status', 'Not dropped', 'Waitlisted'],
  ['Status', 'RE', 'DD', 'Status: DD'],
  ['Dropped?', 'N', 'Y', 'Dropped?: Y'],
  ['Drop Date', '', '2031-09-12', 'Drop Date: 2031-09-12'],
  ['Notes', 'dropped by the office', 'withdrawn'],
  ['Status', 'angemeldet', 'abgemeldet'],
  ['Anmeldestatus', 'Fixplatz', 'Warteliste'],
  ['Statut', 'Inscrit', 'Désinscrit(e)'],
  ['Estado', 'Matriculado', 'Baja'],
  ['Status', 'Enrolled from the waitlist', 'Discontinued'],
  ['Attendee Status', 'Attending', 'Not Attending'],
  ['ENRL_STAT', 'E', 'D', 'ENRL_STAT: D'],
  ['Date Withdrawn', '0000-00-00', '03-SEP-31', 'Date Withdrawn: 03-SEP-31'],
  ['Waitlist Position', '0', '2', 'Waitlist Position: 2'],
  ['Final Grade', 'D', 'W', 'Final Grade: W'],
  ['Role', 'Student', 'Waitlist Student'],
  ['Role', 'Auditor', 'Student (wait-listed)'],
  ['Category', 'Learner', 'Inactive Learner'],
  ['Rolle', 'Teilnehmer/in', 'Nachrücker/in'],
  ['Group', '', 'Waiting list'],
  ['Role', 'Retired engineer', 'Waitlist Student'],
  ['Role', 'Student', 'TA'],
  ['Role', 'Student', 'Graduate TA'],
  ['Role', 'Student', 'Undergraduate Teaching Assistant'],
  ['Role', 'Auditor', 'Instructor of Record'],
  ['Role', 'Attendee', 'Organizer'],
  ['Role', 'Learner', 'Instructor'],
  ['Roles', 'Student', 'Non-editing teacher'],
  ['type', 'StudentEnrollment', 'TeacherEnrollment'],
  ['Member Role', 'MEMBER', 'OWNER'],
  ['Rolle', 'Teilnehmer/in', 'Dozent/in'],
  ['Rôle', 'Étudiant', 'Enseignant'],
  ['Rol', 'Estudiante', 'Profesor'],
])('an import reads the column %s, keeps %j and sets %j aside', (heading, kept, left, reason = left) => {
  expect(linesOf(readText(`Name,${heading},Email\nNneka Okafor,${kept},${n}\nTomás Ruiz,${left},${t}`))).toEqual([
    nneka,
    `Tomás Ruiz: ${reason}`,
  ]);
});

it.each([
  ['Role', 'Staff Engineer', 'Manager'],
  ['Payment Status', 'Paid', 'Cancelled'],
  ['State', 'DC', 'WA'],
  ['Initials', 'NO', 'TA'],
  ['Prioridad', 'Alta', 'Baja'],
])('an import ignores the column %s, and keeps both %j and %j', (heading, one, other) => {
  expect(linesOf(readText(`Name,${heading},Email\nNneka Okafor,${one},${n}\nTomás Ruiz,${other},${t}`))).toEqual(both);
});
