/// An encoding with one byte for each character, of which the first 128 are ASCII.
package struct CodePage: Sendable {
    /// The code points of the bytes from 0x80. Unassigned bytes have 0.
    let upperHalf: [UInt32]

    static let western = CodePage(characters: tables["windows-1252"] ?? "")

    package init?(named name: String) {
        guard let characters = Self.tables[name] else { return nil }
        self.init(characters: characters)
    }

    private init(characters: String) { upperHalf = characters.unicodeScalars.map(\.value) }

    /// Source: the Unicode Consortium's mapping tables.
    private static let tables = [
        "windows-1250": """
        €\u{0}‚\u{0}„…†‡\u{0}‰Š‹ŚŤŽŹ\u{0}‘’“”•–—\u{0}™š›śťžź\u{A0}ˇ˘Ł¤Ą¦§¨©Ş«¬\u{AD}\
        ®Ż°±˛ł´µ¶·¸ąş»Ľ˝ľżŔÁÂĂÄĹĆÇČÉĘËĚÍÎĎĐŃŇÓÔŐÖ×ŘŮÚŰÜÝŢßŕáâăäĺćçčéęëěíîďđńňóôőö\
        ÷řůúűüýţ˙
        """,
        "windows-1251": """
        ЂЃ‚ѓ„…†‡€‰Љ‹ЊЌЋЏђ‘’“”•–—\u{0}™љ›њќћџ\u{A0}ЎўЈ¤Ґ¦§Ё©Є«¬\u{AD}®Ї°±Ііґµ¶·ё№є\
        »јЅѕїАБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯабвгдежзийклмнопрстуфхцчшщъыьэюя
        """,
        "windows-1252": """
        €\u{0}‚ƒ„…†‡ˆ‰Š‹Œ\u{0}Ž\u{0}\u{0}‘’“”•–—˜™š›œ\u{0}žŸ\u{A0}¡¢£¤¥¦§¨©ª«¬\u{AD}\
        ®¯°±²³´µ¶·¸¹º»¼½¾¿ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ×ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö\
        ÷øùúûüýþÿ
        """,
        "windows-1253": """
        €\u{0}‚ƒ„…†‡\u{0}‰\u{0}‹\u{0}\u{0}\u{0}\u{0}\u{0}‘’“”•–—\u{0}™\u{0}›\u{0}\
        \u{0}\u{0}\u{0}\u{A0}΅Ά£¤¥¦§¨©\u{0}«¬\u{AD}®―°±²³΄µ¶·ΈΉΊ»Ό½ΎΏΐΑΒΓΔΕΖΗΘΙΚΛ\
        ΜΝΞΟΠΡ\u{0}ΣΤΥΦΧΨΩΪΫάέήίΰαβγδεζηθικλμνξοπρςστυφχψωϊϋόύώ\u{0}
        """,
        "windows-1254": """
        €\u{0}‚ƒ„…†‡ˆ‰Š‹Œ\u{0}\u{0}\u{0}\u{0}‘’“”•–—˜™š›œ\u{0}\u{0}Ÿ\u{A0}¡¢£¤¥¦§\
        ¨©ª«¬\u{AD}®¯°±²³´µ¶·¸¹º»¼½¾¿ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏĞÑÒÓÔÕÖ×ØÙÚÛÜİŞßàáâãäåæçèéêë\
        ìíîïğñòóôõö÷øùúûüışÿ
        """,
        "windows-1257": """
        €\u{0}‚\u{0}„…†‡\u{0}‰\u{0}‹\u{0}¨ˇ¸\u{0}‘’“”•–—\u{0}™\u{0}›\u{0}¯˛\u{0}\u{A0}\
        \u{0}¢£¤\u{0}¦§Ø©Ŗ«¬\u{AD}®Æ°±²³´µ¶·ø¹ŗ»¼½¾æĄĮĀĆÄÅĘĒČÉŹĖĢĶĪĻŠŃŅÓŌÕÖ×ŲŁŚŪÜ\
        ŻŽßąįāćäåęēčéźėģķīļšńņóōõö÷ųłśūüżž˙
        """,
        "iso-8859-2": """
        \u{80}\u{81}\u{82}\u{83}\u{84}\u{85}\u{86}\u{87}\u{88}\u{89}\u{8A}\u{8B}\u{8C}\
        \u{8D}\u{8E}\u{8F}\u{90}\u{91}\u{92}\u{93}\u{94}\u{95}\u{96}\u{97}\u{98}\u{99}\
        \u{9A}\u{9B}\u{9C}\u{9D}\u{9E}\u{9F}\u{A0}Ą˘Ł¤ĽŚ§¨ŠŞŤŹ\u{AD}ŽŻ°ą˛ł´ľśˇ¸šş\
        ťź˝žżŔÁÂĂÄĹĆÇČÉĘËĚÍÎĎĐŃŇÓÔŐÖ×ŘŮÚŰÜÝŢßŕáâăäĺćçčéęëěíîďđńňóôőö÷řůúűüýţ˙
        """,
    ]
}
