/** The words of column headings, in the languages that student systems use. Case, accents and spaces do not count. */
import { wordSet } from './cells.ts';

export const kindWords = {
  email: `mail email emails emailid mailid emailaddress emailaddresses emailaddr mailaddress emailadresse mailadresse
    emailadres mailadres emailadresa adressemail adresseemail courriel mel adressecourriel adressedecourriel
    adresseelectronique correo correoelectronico direcciondecorreo direcciondecorreoelectronico correu
    correuelectronic adrecaelectronica correio correioeletronico enderecodeemail postaelettronica indirizzoemail
    indirizzodipostaelettronica eposta epostaadresi epost epostadress epostadresse sahkoposti sahkopostiosoite
    meiliaadress epasts epastaadrese elpastas elpastoadresas adresemail emailcim emailovaadresa adresadeemail surel
    alamatsurel baruapepe thudientu почта электроннаяпочта электронныйадрес адресэлектроннойпочты пошта
    електроннапошта имейл имейладрес ηλεκτρονικουταχυδρομειου البريدالإلكتروني ایمیل דואל דואראלקטרוני ईमेल อีเมล`,
  /** Often an address, but less surely the one that its owner reads. */
  login: `username login loginid loginname sisloginid userprincipalname upn netid networkid account benutzername anmeldename
    nomdutilisateur nombredeusuario usuario gebruikersnaam logonname samaccountname nutzername benutzerkennung
    nutzerkennung nomeutente nomedeusuario nomedeutilizador anvandarnamn brukernavn brugernavn kayttajatunnus
    nazwauzytkownika uzivatelskejmeno kullaniciadi логин имяпользователя ユーザ名 ユーザー名 用户名`,
  full: `fullname displayname sortablename student students learner participant employee attendee member trainee
    namesurname surnamename nameandsurname firstlast lastfirst firstandlastname firstandlastnames firstnamelastname
    firstnameandlastname firstnamesurname firstnameandsurname lastnamefirstname lastfirstname surnamefirstname
    surnamegivenname familynamegivenname namelastfirst volledigenaam vollstandigername namevorname vornamename
    vornamenachname nachnamevorname vorundnachname teilnehmer teilnehmerin nomcomplet nomprenom nometprenom prenomnom
    prenometnom etudiant participante alumno estudiante nombrecompleto nombreyapellidos nombreyapellido
    nombresyapellidos nombreapellidos apellidosynombre apellidosynombres apellidoynombre apellidosnombre nomecompleto
    nomeecognome nomecognome cognomeenome cognomenome nominativo studente nomeapelido aluno imieinazwisko
    nazwiskoiimie jmenoaprijmeni prijmeniajmeno adsoyad adisoyadi adivesoyadi numecomplet numesiprenume namalengkap
    hovaten hoten ονοματεπωνυμο фио имяфамилия фамилияимя фамилияимяотчество піб 氏名 姓名 성명 الاسمالكامل שםמלא
    wieheißtdu wieheißensie commentvousappelezvous commenttappellestu comotellamas`,
  /** The whole name, or the other half if one half has its own heading, as in "Name; Vorname". */
  name: `name names naam nom nombre nome namn navn nimi jmeno meno nume nama ime имя імя име ad adi nev ten vardas
    vards ονομα 名前 名字 이름 الاسم نام שם नाम ชื่อ`,
  given: `firstname firstnames fname givenname givennames forename forenames first given firstmiddle firstmiddlename
    firstandmiddlename firstandmiddlenames christianname namefirst firstnm fnm fnm1 namegiven vorname vornamen prenom
    prenoms nombres primernombre nomeproprio primeironome voornaam voornamen roepnaam fornamn fornavn etunimi etunimet
    eesnimi imie imiona prenume keresztnev utonev krestnijmeno krstnemeno namadepan izena 名 الاسمالأول שםפרטי पहलानाम
    प्रथमनाम`,
  preferred: `preferredname preferredfirstname preferredgivenname preferredfirst prefname chosenname chosenfirstname
    nickname knownas goesby rufname spitzname prenomdusage nombrepreferido`,
  particle: 'tussenvoegsel tussenvoegsels voorvoegsel voorvoegsels infix nameprefix namenszusatz',
  family: `lastname lastnames lname surname surnames familyname last family namelast namefamily lastnm sn surn paterno
    appaterno nachname familienname zuname nomdefamille nomdusage nompatronymique apellido apellidos primerapellido
    apellidopaterno apellido1 1erapellido cognom cognoms cognome apelido apelidos sobrenome ultimonome achternaam
    familienaam efternamn etternavn efternavn sukunimi perekonnanimi pavarde uzvards nazwisko prijmeni priezvisko
    priimek soyad soyadi vezeteknev prezime numedefamilie namabelakang namaakhir abizena ho hodem hovatendem фамилия
    прізвище презиме επωνυμο επιθετο 姓 姓氏 성 اسمالعائلة الاسمالأخير نامخانوادگی שםמשפחה उपनाम अंतिमनाम कुलनाम นามสกุล`,
  secondFamily: `segundoapellido apellidomaterno apmaterno materno apellido2 2oapellido secondsurname secondlastname
    surname2 lastname2 maternalsurname maternallastname segoncognom`,
  /** Stands in for a half of the name that has no column, or whose column has gaps. */
  otherName: 'othername othernames secondname birthname geburtsname nomdenaissance',
  suffix: 'suffix namesuffix',
  /** Parts of a name that a roster does without. They are listed so that they are not taken for other parts. */
  unusedName: `middle middlename middlenames middleinitial additionalname maidenname formername zweitervorname
    deuxiemeprenom segundonombre отчество`,
  id: `studentid studentidnumber studentnumber studentno studentnr studentnum sid sisid sisuserid orgdefinedid
    idnumber studentcode snum pid emplid employeeid employeenumber employeeno personnelnumber perm permnumber uin uid
    rollno rollnumber registrationnumber registrationno regno enrolmentnumber enrollmentnumber enrollmentno
    matriculationnumber matricno matricnumber matrikel matrikelnummer matrikelnr matrnr matnr mtknr idnummer
    personalnummer studentnummer studentennummer studienummer matricule numeroetudiant numerodetudiant
    numerodeletudiant noetudiant netudiant codeetudiant numerodidentification matricula numerodematricula numerodeid
    numerodeestudiante numerodecuenta codigodeestudiante codigodelalumno carne legajo nia niu matricola
    codiceidentificativo numerodeidentificacao numerindeksu nralbumu numeralbumu opiskelijanumero ogrencino
    ogrencinumarasi neptunkod nim mssv индивидуальныйномер 学籍番号 学生番号 ID番号 学号 學號 학번`,
  /** An id of anything, so the rest of the heading matters. */
  anyId: 'id userid identifier identifiant',
  section: 'section sections sectionname sectionnumber sectionno sec sect seccion secao sezione sektion şube 분반',
  /** Stands in for a section if there is none. */
  group: `group groups groupname class tutorial tutorialgroup lab labgroup recitation cohort sectionid sectioncode crn
    gruppe gruppen ubungsgruppe uebungsgruppe tutorium klasse groupe groupes groupetd groupedetd classe grupo grupos
    paralelo turma gruppo gruppi groep groepen klas grupp grupper ryhma ryhmat grupa grupy skupina skupiny csoport
    группа группы クラス グループ 班级 班級`,
  status: `status stat state enrollment enrolment registration anmeldestatus teilnahmestatus belegstatus platz place
    statut etat inscription estado estatus situacion situacao stato статус`,
  role: 'role roles type usertype enrollmenttype enrolmenttype rolle rollen funktion rol ruolo papel роль',
  /** A yes or a date in such a column means that the person has left. */
  dropped: `dropped isdropped withdrawn dropdate datedropped withdrawaldate withdrawdate abgemeldet abgemeldetam
    datewithdrawn waitlistposition waitlistpos abmeldedatum desinscrit baja fechadebaja`,
  /** A no in such a column means the same. */
  active: 'active isactive enrolled registered availability available aktiv angemeldet actif inscrit activo',
};

/** Words that say that a column is the learner's own. */
export const ownWords = wordSet(`your my student students stu learner pupil participant member employee attendee trainee
  candidate user legal official primary main ihr ihre dein deine studierende studierenden studenten studentin studi
  studentische schuler teilnehmer teilnehmerin mitarbeiter votre ton etudiant etudiante eleve tu su alumno alumna
  estudiante participante aluno studente principal leerling 学生 學生 학생 本人`);

/** Words that mark an address or an id as the one that the institution issued. */
export const issuedWords = wordSet(`campus university uni univ college school institution institutional academic edu
  work business company corporate preferred hochschul hochschule schul universitat universitare dienst dienstlich
  dienstliche geschaftlich universitaire universite institutionnel institutionnelle professionnel professionnelle
  academique institucional universitario corporativo trabajo istituzionale 大学 学校 학교`);

/** Words for a further address of the learner's, which counts only if there is no better one. */
export const spareWords = wordSet(`personal private home alternate alternative alt secondary second other additional
  backup recovery old previous former external confirm repeat privat personliche zweite weitere personnel personnelle
  perso prive privee secondaire autre particular alternativo secundario privado pessoal personale 個人 个人 개인`);

/** Words that say that a column is about someone or something else. */
export const otherWords = wordSet(`parent parents guardian guardians mother father mum mom dad family carer spouse kin
  emergency advisor adviser advisors counselor counsellor tutor mentor coach buddy partner manager supervisor boss
  sponsor approver employer hr instructor teacher lecturer professor faculty ta grader marker coordinator referee
  teammate roommate organizer organiser owner sender creator by group team list department dept
  office course module program programme project assignment file term response submission order transaction
  integration canvas eltern mutter vater erziehungsberechtigte erziehungsberechtigten erziehungsberechtigter betreuer
  betreuerin betreuers dozent dozentin dozenten lehrer vorgesetzter vorgesetzte vorgesetzten ausbilder gruppe gruppen
  kurs notfall pere mere tuteur responsable representant enseignant encadrant referent conseiller groupe cours urgence
  padre padres madre tutora apoderado acudiente representante asesor profesor docente jefe grupo curso emergencia
  responsavel pai mae genitore ouder ouders родителя родителей 保護者 家长 家長 학부모 보호자`);

/** Words that add nothing to a heading. */
export const fillerWords = wordSet(`what is are please enter type provide give the a an of s in address required
  optional value current wie lautet ist der des die adresse quel quelle est de du d l la cual es del el direccion
  do da`);

/** Headings that are also values: Ad, Ho and Mr Last are people, and many columns say "student" in every row. */
export const alsoValues = wordSet(`ad adi nev ime imie nimi nome meno nama ten ho mel sid nia niu nim first last given
  family mail student students learner participant employee attendee member trainee teilnehmer teilnehmerin etudiant
  participante alumno estudiante studente aluno paterno materno`);
