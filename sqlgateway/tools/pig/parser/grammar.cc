// The rules accept the language of Apache Pig 0.18's QueryParser.g and PigScriptParser.jj.
#include "sqlgateway/tools/pig/parser/grammar.h"

#include <iterator>

#include "common/text/ascii.h"
#include "sqlgateway/tools/pig/parser/parameters.h"
#include "sqlgateway/tools/pig/parser/rules.h"

namespace tusk::sql::pig::grammar {
namespace {

using peg::not_at;
using peg::one;
using peg::opt;
using peg::plus;
using peg::seq;
using peg::sor;
using peg::star;

bool IsWordCharacter(char c) { return text::ToLower(c) != text::ToUpper(c) || text::IsDigit(c) || c == '_'; }

std::string_view LeadingWord(std::string_view rest) {
  return rest.substr(0, static_cast<size_t>(std::ranges::find_if_not(rest, IsWordCharacter) - rest.begin()));
}

// CUBE, RANK, IN, WHEN, THEN, ELSE and END are keywords that may be names too.
bool IsReservedWord(std::string_view word) {
  constexpr std::string_view kReserved =
      " all and as asc assert bag bigdecimal biginteger boolean by bytearray cache case chararray cogroup cross datetime define "
      "dense desc distinct double eq false filter flatten float foreach full generate group gt gte if import inner input int "
      "into "
      "invoke is join left limit load long lt lte map mapreduce matches native neq not null onschema or order otherwise outer "
      "output parallel partition register returns right rollup sample ship split stderr stdin stdout store stream through true "
      "tuple union using void ";
  return kReserved.find(" " + text::ToLower(word) + " ") != kReserved.npos;
}

// Tokens. Each takes the white space and the comments after it.

struct LineComment : seq<sor<peg::two<'-'>, peg::string<'#', '!'>>, star<peg::not_one<'\r', '\n'>>> {};
struct BlockComment
    : seq<peg::string<'/', '*'>, sor<peg::until<peg::string<'*', '/'>>, Refused<"this comment is not closed", peg::success>>> {};
struct Skip : Custom<Skip> {
  static bool Take(Input& in, State& state) { return Match<star<sor<peg::space, LineComment, BlockComment>>>(in, state); }
};

template <Literal kToken>
struct Tok : Custom<Tok<kToken>> {
  static bool Take(Input& in, State& state) { return state.TakeToken(in, kToken.view()) && Skip::Take(in, state); }
};
// One of these tokens, which becomes a node.
template <Literal... kTokens>
struct Key : Custom<Key<kTokens...>> {
  static bool Take(Input& in, State& state) {
    const size_t begin = state.Offset(in);
    if (!(state.TakeToken(in, kTokens.view()) || ...)) return false;
    state.Reduce(Tag::kKeyword, state.nodes.size(), begin, state.Offset(in), false);
    return Skip::Take(in, state);
  }
};
template <Tag kTag, Literal kName, class... Rules>
using Leaf = Named<kName, seq<Make<kTag, Rules...>, Skip>>;
template <class Item>
struct List : seq<Item, star<Tok<",">, Need<Item>>> {};
template <Literal kOpen, Literal kClose, class... Rules>
struct Between : seq<Tok<kOpen>, Deeper<Need<Rules..., Tok<kClose>>>> {};

struct Identifier : seq<peg::alpha, star<peg::identifier_other>> {};
struct Unreserved : Custom<Unreserved> {
  static bool Take(Input& in, State& state) {
    const std::string_view rest = state.text.substr(state.Offset(in)), word = LeadingWord(rest);
    return !IsReservedWord(word) || rest.substr(word.size()).starts_with("::");
  }
};
struct Name : Leaf<Tag::kName, "a name", Unreserved, peg::list<Identifier, peg::two<':'>>> {};
struct Column
    : Named<"a field",
            sor<Name, Leaf<Tag::kName, "GROUP", Bare<"GROUP">>, Leaf<Tag::kPosition, "$0", one<'$'>, plus<peg::digit>>>> {};
struct Digits : plus<peg::digit> {};
struct Number : Leaf<Tag::kNumber, "a number", sor<seq<Digits, opt<one<'.'>, Digits>>, seq<one<'.'>, Digits>>,
                     opt<one<'e', 'E'>, opt<one<'+', '-'>>, Digits>,
                     opt<sor<one<'l', 'L', 'f', 'F'>, peg::istring<'b', 'd'>, peg::istring<'b', 'i'>>>> {};
struct Quoted : seq<one<'\''>, star<sor<seq<one<'\\'>, peg::any>, peg::not_one<'\'', '\\'>>>, one<'\''>> {};
struct BackQuoted : seq<one<'`'>, peg::until<one<'`'>>> {};
struct Text : sor<Leaf<Tag::kText, "a text in single quotes", Quoted>, Refused<"this quote is not closed", one<'\''>>> {};
struct Command : Leaf<Tag::kBackQuoted, "a command in back quotes", BackQuoted> {};

// The parts of a function's name may be keywords.
struct FunctionName : Leaf<Tag::kFunctionName, "a function", peg::list<Identifier, one<'.', '$'>>> {};
struct Function : Make<Tag::kFunction, FunctionName, opt<Between<"(", ")", opt<List<Text>>>>> {};
struct Using : opt<Tok<"USING">, Need<Function>> {};

// Types

struct Type;
struct FieldDefinition;
struct SimpleType
    : Key<"INT", "LONG", "FLOAT", "DOUBLE", "CHARARRAY", "BYTEARRAY", "BOOLEAN", "DATETIME", "BIGINTEGER", "BIGDECIMAL"> {};
template <Literal kOpen, Literal kClose, class... Rules>
struct Bracketed : seq<Key<kOpen>, Deeper<Need<Rules..., Tok<kClose>>>> {};
struct TupleType : Bracketed<"(", ")", opt<List<FieldDefinition>>> {};
struct BagType : Bracketed<"{", "}", opt<Tok<"NULL">, Need<Tok<":">>>, opt<FieldDefinition>> {};
struct MapType : Bracketed<"[", "]", opt<FieldDefinition>> {};
struct ExplicitType
    : Make<Tag::kType,
           sor<SimpleType, seq<Tok<"TUPLE">, Need<TupleType>>, seq<Tok<"BAG">, Need<BagType>>, seq<Tok<"MAP">, Need<MapType>>>> {
};
struct Type : Named<"a type", sor<ExplicitType, Make<Tag::kType, sor<TupleType, BagType, MapType>>>> {};
// Pig takes a keyword for a name if a colon follows it directly, as in desc:chararray.
struct FieldName
    : Leaf<Tag::kName, "a name", sor<Unreserved, peg::at<Identifier, one<':'>>>, peg::list<Identifier, peg::two<':'>>> {};
struct FieldDefinition : Make<Tag::kField, sor<seq<FieldName, opt<Tok<":">, Need<Type>>>, Type>> {};
struct As : opt<Make<Tag::kSchema, Tok<"AS">, Need<sor<Between<"(", ")", opt<List<FieldDefinition>>>, FieldDefinition>>>> {};

// Expressions

struct Condition;
struct Expression;
struct Operand;
struct Range
    : Make<Tag::kRange, Ahead<opt<Column>, Tok<"..">>, sor<seq<Column, Key<"..">, opt<Column>>, seq<Key<"..">, Need<Column>>>> {};
struct Argument : Named<"an expression", sor<Key<"*">, Range, Expression>> {};
struct Projection : Make<Tag::kProjection, not_at<peg::two<'.'>>, Tok<".">, Need<sor<Column, Between<"(", ")", List<Column>>>>> {
};
struct Lookup : Make<Tag::kLookup, Tok<"#">, Need<sor<Text, Key<"NULL">>>> {};
struct Call : Make<Tag::kCall, not_at<Ahead<sor<Tok<"NOT">, Tok<"FLATTEN">>>>, Ahead<FunctionName, one<'('>>, FunctionName,
                   Between<"(", ")", opt<List<Argument>>>> {};
struct When : seq<Key<"WHEN">, Need<Condition, Tok<"THEN">, Expression>> {};
struct Case
    : Make<
          Tag::kCase, Tok<"CASE">,
          Deeper<Need<opt<not_at<Ahead<Tok<"WHEN">>>, Expression>, plus<When>, opt<Tok<"ELSE">, Need<Expression>>, Tok<"END">>>> {
};
struct Parentheses
    : Make<Tag::kParentheses,
           Between<"(", ")",
                   opt<sor<Key<"*">, Range, Condition>,
                       sor<seq<Key<"?">, Need<Expression, Tok<":">, Expression>>, star<Tok<",">, Need<Argument>>>>>> {};
struct Braces : Make<Tag::kBraces, Between<"{", "}", opt<List<Argument>>>> {};
struct Entry : seq<Argument, opt<Key<"#">, Need<Operand>>> {};
struct Brackets : Make<Tag::kBrackets, Between<"[", "]", opt<List<Entry>>>> {};
struct TypeKeyword : sor<SimpleType, Key<"TUPLE", "BAG", "MAP">> {};
// A cast to a map may lack the word MAP, as in ([int]).
struct BeginsCast : Ahead<Tok<"(">, sor<seq<TypeKeyword, not_at<one<'.'>>>,
                                        seq<Tok<"[">, sor<TypeKeyword, seq<Tok<"]">, Tok<")">, sor<Column, Tok<"(">>>>>>> {};
struct Cast : Make<Tag::kCast, BeginsCast, Between<"(", ")", Type>, Deeper<Need<Operand>>> {};
struct Negation : Make<Tag::kNegation, Tok<"-">, Deeper<Need<Operand>>> {};
struct Postfix : Fold<Tag::kPostfix, sor<Case, Call, Column, Parentheses, Braces, Brackets>, star<sor<Projection, Lookup>>> {};
struct Operand : Named<"an expression", sor<Refused<"INVOKE calls Java, which is not supported", Tok<"INVOKE">>, Number, Text,
                                            Key<"NULL", "TRUE", "FALSE">, Negation, Cast, Postfix>> {};
struct Product : Fold<Tag::kChain, Operand, star<Named<"an operator", Key<"*", "/", "%">>, Need<Operand>>> {};
struct Expression : Fold<Tag::kChain, Product, star<Named<"an operator", Key<"+", "-">>, Need<Product>>> {};
struct Comparison : Key<"==", "!=", "<=", ">=", "<", ">", "EQ", "NEQ", "LTE", "GTE", "LT", "GT", "MATCHES"> {};
struct Predicate
    : Fold<Tag::kPredicate, Expression,
           opt<Named<"a comparison", sor<seq<Comparison, Need<Expression>>, seq<Key<"IS">, opt<Key<"NOT">>, Need<Tok<"NULL">>>,
                                         seq<Key<"IN">, Need<Between<"(", ")", List<Expression>>>>>>>> {};
struct Inversion : Named<"a condition", sor<Make<Tag::kNegation, Key<"NOT">, Need<Predicate>>, Predicate>> {};
struct Conjunction : Fold<Tag::kAnd, Inversion, star<Tok<"AND">, Need<Inversion>>> {};
struct Condition : Fold<Tag::kOr, Conjunction, star<Tok<"OR">, Need<Conjunction>>> {};

// Operators

struct Operator;
struct Generated : Make<Tag::kGenerated, sor<seq<Key<"FLATTEN">, Need<Between<"(", ")", Expression>>>, Argument>, As> {};
struct Generate : seq<Tok<"GENERATE">, Need<List<Generated>>> {};
struct Direction : opt<Key<"ASC", "DESC">> {};
struct SortKey : Make<Tag::kSortKey, sor<seq<sor<Key<"*">, Range, Column>, Direction>, Between<"(", ")", Column, Direction>>> {};
struct OrderBy
    : seq<Tok<"BY">, List<SortKey>, opt<Refused<"ORDER with USING needs a Java class, which is not supported", Tok<"USING">>>> {};
struct NestedInput : Fold<Tag::kPostfix, Column, opt<Projection>> {};
struct NestedOperator
    : sor<seq<Key<"FILTER">, Need<NestedInput, Tok<"BY">, Condition>>, seq<Key<"ORDER">, Need<NestedInput, OrderBy>>,
          seq<Key<"DISTINCT">, Need<NestedInput>>, seq<Key<"LIMIT">, Need<NestedInput, Expression>>,
          seq<Key<"CROSS">, Need<List<NestedInput>>>, seq<Key<"FOREACH">, Need<NestedInput, Generate>>> {};
struct Nested : Make<Tag::kNested, Name, Need<Tok<"=">, sor<NestedOperator, Expression>, Tok<";">>> {};
struct Block : Between<"{", "}", star<Nested>, Generate, Tok<";">> {};

struct Relation : Named<"an alias", sor<Name, Key<"@">, Between<"(", ")", Operator>>> {};
struct Relations : List<Make<Tag::kInput, Relation>> {};
using OneRelation = Make<Tag::kInput, Relation>;
struct Partitioner : opt<Refused<"PARTITION BY needs a Java class, which is not supported", Tok<"PARTITION">>> {};
struct Hint : seq<opt<Tok<"USING">, Need<Text>>, Partitioner> {};
struct GroupInput : Make<Tag::kInput, Relation,
                         Need<sor<seq<Tok<"BY">, Need<Argument>>, Key<"ALL">, Refused<"GROUP ANY is not supported", Tok<"ANY">>>>,
                         opt<Key<"INNER", "OUTER">>> {};
struct JoinInput : Make<Tag::kInput, Relation, Need<Tok<"BY">, Argument>> {};
struct Branch : Make<Tag::kBranch, Name, Need<sor<seq<Tok<"IF">, Need<Condition>>, seq<Key<"OTHERWISE">, opt<Key<"ALL">>>>>> {};
struct Channel : Make<Tag::kChannel, sor<Key<"STDIN", "STDOUT">, Text>, Using> {};
struct Clause : Make<Tag::kClause, sor<seq<Key<"SHIP", "CACHE">, Need<Between<"(", ")", opt<List<Text>>>>>,
                                       seq<Key<"INPUT", "OUTPUT">, Need<Between<"(", ")", List<Channel>>>>,
                                       seq<Key<"STDERR">, Need<Between<"(", ")", opt<Text, opt<Tok<"LIMIT">, Need<Number>>>>>>>> {
};
struct Parallel : opt<Tok<"PARALLEL">, Need<Named<"a number", Digits>, Skip>> {};
// RANK and CUBE may be names too.
struct NotAName : not_at<one<';', '=', ','>> {};
struct Operator
    : Named<"an operator such as LOAD or FOREACH",
            Make<Tag::kOperator,
                 sor<seq<Key<"LOAD">, Need<Text, Using, As>>, seq<Key<"FOREACH">, Need<OneRelation, sor<Block, Generate>>>,
                     seq<Key<"FILTER">, Need<OneRelation, Tok<"BY">, Condition>>,
                     seq<Key<"STORE">, Need<OneRelation, Tok<"INTO">, Text, Using>>,
                     seq<Key<"GROUP", "COGROUP">, Need<List<GroupInput>, Hint>>,
                     seq<Key<"JOIN">,
                         Need<JoinInput, opt<Key<"LEFT", "RIGHT", "FULL">, opt<Tok<"OUTER">>>, Tok<",">, List<JoinInput>, Hint>>,
                     seq<Key<"ORDER">, Need<OneRelation, OrderBy>>, seq<Key<"LIMIT", "SAMPLE">, Need<OneRelation, Expression>>,
                     seq<Key<"DISTINCT">, Need<OneRelation, Partitioner>>,
                     seq<Key<"UNION">, Need<opt<Key<"ONSCHEMA">>, Relations>>, seq<Key<"CROSS">, Need<Relations, Partitioner>>,
                     seq<Ahead<Tok<"RANK">, NotAName>, Key<"RANK">,
                         Need<OneRelation, opt<Tok<"BY">, Need<List<SortKey>>, opt<Key<"DENSE">>>>>,
                     seq<Key<"SPLIT">, Need<OneRelation, Tok<"INTO">, Branch, Tok<",">, List<Branch>>>,
                     seq<Key<"STREAM">, Need<OneRelation, Tok<"THROUGH">, sor<Command, Name>, As>>,
                     seq<Key<"ASSERT">, Need<OneRelation, Tok<"BY">, Condition, opt<Tok<",">, Need<Text>>>>,
                     seq<Key<"DEFINE">, Need<Name, sor<seq<Command, star<Clause>>, Function>>>,
                     Refused<"CUBE and ROLLUP are not supported; write a GROUP for each combination, and their UNION",
                             seq<Tok<"CUBE">, NotAName>>,
                     Refused<"MAPREDUCE and NATIVE run a Java program, which is not supported", Key<"MAPREDUCE", "NATIVE">>>,
                 Parallel>> {};

// Statements

struct Names : Make<Tag::kNames, List<Name>> {};
struct Body
    : seq<one<'{'>, Deeper<star<sor<LineComment, BlockComment, Quoted, BackQuoted, Body, peg::not_one<'{', '}', '\'', '`'>>>>,
          Need<Bare<"}">>> {};
struct Macro : Make<Tag::kMacro, Ahead<Tok<"DEFINE">, Name, one<'('>>, Tok<"DEFINE">, Name,
                    Need<Make<Tag::kNames, Between<"(", ")", opt<List<Name>>>>, Tok<"RETURNS">,
                         sor<Make<Tag::kNames, Tok<"VOID">>, Names>, Leaf<Tag::kBody, "{", Body>>> {};
struct MacroArgument : sor<Text, Column, Leaf<Tag::kNumber, "a number", plus<sor<peg::alnum, one<'.', '-'>>>>> {};
struct MacroCall : Make<Tag::kMacroCall, Ahead<Name, one<'('>>, Name, Between<"(", ")", opt<List<MacroArgument>>>> {};
// A FOREACH with braces needs no semicolon.
struct AfterBlock : Custom<AfterBlock> {
  static bool Take(Input& /*in*/, State& state) {
    const Node& last = state.nodes.back();
    if (last.tag != Tag::kOperator || last.children.back().tag != Tag::kGenerated) return false;
    Input rest(state.text.data() + last.children.back().end, state.text.data() + last.end, "");
    return Ahead<Tok<";">>::Take(rest, state);
  }
};
struct Value : seq<sor<Operator, Between<"(", ")", Operator>, MacroCall, Name>, Need<sor<Tok<";">, AfterBlock>>> {};
struct Assignment
    : Make<Tag::kAssignment, sor<seq<Key<"=>">, Need<Value>>, seq<Ahead<Name, one<'=', ','>>, Names, Need<Tok<"=">, Value>>,
                                 seq<sor<Operator, MacroCall>, Need<sor<Tok<";">, AfterBlock>>>>> {};
struct Import : Make<Tag::kImport, Tok<"IMPORT">, Need<Text, Tok<";">>> {};

struct VerbName : Custom<VerbName> {
  static bool Take(Input& in, State& state) {
    const std::string_view word = LeadingWord(state.text.substr(state.Offset(in)));
    if (!IsShellVerb(text::ToLower(word))) return Match<seq<one<'\\'>, plus<peg::alpha>>>(in, state);
    in.bump(word.size());
    return true;
  }
};
struct Blanks : star<sor<peg::blank, LineComment, BlockComment>> {};
struct QuotedInLine : seq<one<'\''>, star<sor<seq<one<'\\'>, peg::any>, peg::not_one<'\'', '\\', '\r', '\n'>>>, one<'\''>> {};
struct Word : Make<Tag::kWord, plus<sor<QuotedInLine, Refused<"this quote is not closed in its line", one<'\''>>,
                                        peg::not_one<' ', '\t', '\r', '\n', ';'>>>> {};
struct Verb : Make<Tag::kVerb, Ahead<VerbName, Blanks, not_at<one<'=', ','>>, not_at<one<'('>>>, Make<Tag::kWord, VerbName>,
                   Blanks, star<Word, Blanks>, Skip> {};

struct End : Named<"a statement", peg::eof> {};
struct Script : seq<Skip, star<Named<"a statement", sor<Tok<";">, Verb, Import, Macro, Assignment>>>, Need<End>> {};
struct Fields : seq<Skip, Need<List<FieldDefinition>, Named<"the end", peg::eof>>> {};

std::string FoundText(std::string_view rest) {
  if (rest.empty()) return "the end of the text";
  if (rest[0] == '"') return "a double quote; texts have single quotes";
  if ((static_cast<unsigned char>(rest[0]) & 0x80U) != 0) {
    size_t length = 1;
    while (length < rest.size() && (static_cast<unsigned char>(rest[length]) & 0xC0U) == 0x80) ++length;
    return "the character " + std::string(rest.substr(0, length)) + ", which is not ASCII";
  }
  const std::string_view word = LeadingWord(rest);
  if (word.empty()) return rest[0] < ' ' ? "a control character" : "'" + std::string(1, rest[0]) + "'";
  return (IsReservedWord(word) ? "the keyword '" : "'") + std::string(word.substr(0, 100)) + "'";
}

std::string ExpectedText(const std::vector<std::string_view>& expected) {
  std::vector<std::string> distinct;
  for (const std::string_view token : expected) {
    const std::string shown = IsWordCharacter(token[0]) ? std::string(token) : "'" + std::string(token) + "'";
    if (std::ranges::count(distinct, shown) == 0) distinct.push_back(shown);
  }
  std::string list;
  for (size_t i = 0; i < distinct.size(); ++i) list += (i == 0 ? "" : i + 1 == distinct.size() ? " or " : ", ") + distinct[i];
  return list;
}

template <class Rule>
Result<std::vector<Node>> Parse(const SourceText& source, bool* ends_early) {
  State state{source.text()};
  Input in(state.text.data(), state.text.size(), "");
  try {
    Match<Rule>(in, state);
  } catch (const Stop& stop) {
    *ends_early = stop.message.empty() ? state.farthest == state.text.size() : stop.message.ends_with("is not closed");
    if (!stop.message.empty()) return ErrorAt(source.PositionOf(stop.offset), stop.message);
    return ErrorAt(source.PositionOf(state.farthest), "syntax error: expected " + ExpectedText(state.expected) + ", but found " +
                                                          FoundText(state.text.substr(state.farthest)));
  }
  return std::move(state.nodes);
}

}  // namespace

bool State::Miss(const Input& in, std::string_view what) {
  if (Offset(in) > farthest) {
    farthest = Offset(in);
    expected.clear();
  }
  if (Offset(in) == farthest) expected.push_back(what);
  return false;
}

bool State::TakeToken(Input& in, std::string_view token) {
  const std::string_view rest = text.substr(Offset(in));
  if (!text::StartsWithIgnoreCase(rest, token)) return Miss(in, token);
  const std::string_view after = rest.substr(token.size());
  if (IsWordCharacter(token[0]) && !after.empty() && (IsWordCharacter(after[0]) || after.starts_with("::")))
    return Miss(in, token);
  in.bump(token.size());
  return true;
}

void State::Reduce(Tag tag, size_t first, size_t begin, size_t end, bool fold) {
  if (fold && nodes.size() == first + 1) return;
  Node node{tag, static_cast<uint32_t>(begin), static_cast<uint32_t>(end)};
  node.children.assign(std::make_move_iterator(nodes.begin() + static_cast<ptrdiff_t>(first)),
                       std::make_move_iterator(nodes.end()));
  nodes.resize(first);
  nodes.push_back(std::move(node));
}

Result<std::vector<Node>> ParseStatements(const SourceText& source, bool* ends_early) {
  return Parse<Script>(source, ends_early);
}

Result<std::vector<Node>> ParseFields(const SourceText& source) {
  bool ends_early = false;
  return Parse<Fields>(source, &ends_early);
}

}  // namespace tusk::sql::pig::grammar
